package dev.warren.spring;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Runs Warren on the application's database and broker. Thread-safe. */
final class OutboxBackend implements Backend {

    private final SingletonSupplier<ApplicationTransactions> transactions;
    private final SingletonSupplier<WarrenBuilder> service;
    private final Supplier<MeterRegistry> meters;
    private volatile @Nullable PublishedTypes published;
    private volatile @Nullable Warren warren;

    /** Completes when the latest start has ended. */
    private volatile CompletableFuture<Warren> started = new CompletableFuture<>();

    /** @param service called once, when all beans are initialized, with a task that blocks until Warren has started */
    OutboxBackend(
            Supplier<ApplicationTransactions> transactions,
            BiFunction<ApplicationTransactions, Runnable, WarrenBuilder> service,
            Supplier<MeterRegistry> meters) {
        this.transactions = SingletonSupplier.of(transactions);
        this.service = SingletonSupplier.of(() -> service.apply(transactions(), this::awaitStart));
        this.meters = meters;
    }

    private ApplicationTransactions transactions() {
        return transactions.obtain();
    }

    @Override
    public void start() {
        // Otherwise a transaction manager for another database would make the first event a dead letter.
        transactions()
                .required()
                .executeWithoutResult(status -> transactions().inCurrent("handle events", Connection::getAutoCommit));
        WarrenBuilder builder = service.obtain().meterRegistry(meters.get());
        published = new PublishedTypes(builder.contract());
        started = new CompletableFuture<>();
        try {
            warren = builder.transactions(new EventTransactions(transactions(), this::awaitStart))
                    .start();
            started.complete(warren);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Startup was interrupted before Warren's tables were up to date", e);
        } finally {
            // After a failed start, this releases the threads that still wait.
            started.cancel(false);
        }
    }

    /** A listener or an effect may publish, which needs the instance that is still starting. */
    private void awaitStart() {
        started.join();
    }

    @Override
    public void stop() {
        warren().stopWithContext();
    }

    @Override
    public boolean publishes(Object event) {
        PublishedTypes types = published;
        return types != null && types.include(event);
    }

    @Override
    public void publish(Object event, Map<String, String> headers) {
        store(event, transaction -> {
            reportCommit(transaction);
            warren().publish(transaction, event, headers);
            return event;
        });
    }

    @Override
    public void publishInCurrentOrNext(Object event) {
        transactions().inCurrentOrNew(() -> publish(event, Map.of()));
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return store(event, transaction -> warren().publishAt(due, transaction, event, headers));
    }

    private <T> T store(Object event, Sql.Work<T> work) {
        return transactions().inCurrent("publish " + event.getClass().getSimpleName(), transaction -> {
            PublishedTypes types = published;
            if (types == null) {
                throw Backend.notStarted();
            }
            types.require(event);
            return work.in(transaction);
        });
    }

    @Override
    public boolean cancel(UUID id) {
        return transactions().inCurrent("cancel a scheduled event", transaction -> warren().cancel(transaction, id));
    }

    @Override
    public <T> boolean startSaga(SagaDefinition<T> saga, T data) {
        return transactions().inCurrent("start saga " + saga.name(), transaction -> {
            reportCommit(transaction);
            return running(saga).startSaga(transaction, saga, data);
        });
    }

    @Override
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason, boolean preventsStart) {
        return transactions().inCurrent("cancel saga " + saga.name(), transaction -> {
            reportCommit(transaction);
            return preventsStart
                    ? running(saga).cancelOrPreventSaga(transaction, saga, key, reason)
                    : running(saga).cancelSaga(transaction, saga, key, reason);
        });
    }

    private void reportCommit(Connection transaction) {
        warren().reportCommit(transaction).ifPresent(CommitReport::register);
    }

    private Warren running(SagaDefinition<?> saga) {
        if (!warren().sagas().names().contains(saga.name())) {
            throw Backend.unknown(saga);
        }
        return warren();
    }

    @Override
    public Warren warren() {
        Warren current = warren;
        if (current == null) {
            throw Backend.notStarted();
        }
        return current;
    }
}
