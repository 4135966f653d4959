package dev.warren.micronaut;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.spi.DisabledService;
import dev.warren.internal.spi.MemoryTable;
import dev.warren.internal.spi.RecordedEvents;
import dev.warren.internal.spi.RecordedSagas;
import dev.warren.internal.spi.TransactionalTable;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.saga.SagaDefinition;
import io.micronaut.context.BeanContext;
import io.micronaut.context.annotation.Requires;
import io.micronaut.transaction.TransactionStatus;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Records events and sagas instead of sending them, and refuses what the outbox would refuse. Thread-safe. */
@Singleton
@Requires(property = Backend.ENABLED, value = "false")
final class RecordingBackend implements Backend {

    final RecordedEvents events = new RecordedEvents(this::newTable);
    final RecordedSagas sagas = new RecordedSagas(this::newTable);

    /** Null in a context without a database. */
    final @Nullable ManagedTransactions transactions;

    private final BeanContext beans;
    private volatile @Nullable DisabledService started;

    RecordingBackend(BeanContext beans) {
        this.beans = beans;
        transactions = beans.containsBean(DataSource.class) ? beans.getBean(ManagedTransactions.class) : null;
    }

    private <E> MemoryTable<E> newTable() {
        return new TransactionalTable<>(new Recording(this::transaction));
    }

    private Optional<TransactionStatus<?>> transaction() {
        return transactions == null ? Optional.empty() : transactions.status();
    }

    @Override
    public void start(WarrenBuilder service) {
        started = new DisabledService(service);
    }

    @Override
    public void awaitStart() {
        // No listener or effect runs in the background.
    }

    @Override
    public void publish(Object event, Map<String, String> headers) {
        add(event, headers, null);
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return add(event, headers, due);
    }

    private UUID add(Object event, Map<String, String> headers, @Nullable Instant due) {
        requireTransaction("publish " + event.getClass().getSimpleName());
        var contract = started().contract();
        var unused = contract.write().apply(contract.type().apply(event), event);
        return events.add(
                new RecordedEvents.Entry(event, headers, due), beans.getBeansOfType(PublishInterceptor.class));
    }

    @Override
    public boolean cancel(UUID id) {
        requireTransaction("cancel a scheduled event");
        return events.cancel(id);
    }

    @Override
    public <T> boolean startSaga(SagaDefinition<T> saga, T data) {
        requireTransaction("start saga " + saga.name());
        requireDeclared(saga);
        return sagas.start(saga, data);
    }

    @Override
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason, boolean preventsStart) {
        requireTransaction("cancel saga " + saga.name());
        requireDeclared(saga);
        return sagas.cancel(saga, key, reason, preventsStart);
    }

    private void requireDeclared(SagaDefinition<?> saga) {
        if (!started().hasSaga(saga)) {
            throw Backend.unknown(saga);
        }
    }

    private void requireTransaction(String task) {
        if (transactions != null) {
            transactions.join(task, connection -> connection);
        }
    }

    DisabledService started() {
        DisabledService current = started;
        if (current == null) {
            throw Backend.notStarted();
        }
        return current;
    }

    @Override
    public Warren warren() {
        throw new IllegalStateException(
                "Warren is not running, because warren.enabled is false. Use WarrenTester to check and deliver events");
    }
}
