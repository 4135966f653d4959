package dev.warren.spring;

import dev.warren.WarrenBuilder;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.starter.AbstractOutboxBackend;
import dev.warren.internal.starter.TemplateBackend;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Runs Warren on the application's database and broker. Thread-safe. */
final class OutboxBackend extends AbstractOutboxBackend implements Backend {

    private final SingletonSupplier<ApplicationTransactions> transactions;
    private final SingletonSupplier<WarrenBuilder> service;
    private final Supplier<MeterRegistry> meters;
    private volatile @Nullable PublishedTypes published;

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
        published = new PublishedTypes(builder.unwrap(FrameworkHooks.class).contract());
        startWarren(builder.transactions(new EventTransactions(transactions(), this::awaitStart)));
    }

    @Override
    public boolean publishes(Object event) {
        PublishedTypes types = published;
        return types != null && types.include(event);
    }

    @Override
    public void publishInCurrentOrNext(Object event) {
        transactions().inCurrentOrNew(() -> publish(event, Map.of()));
    }

    @Override
    protected <T> T inTransaction(String task, Sql.Work<T> work) {
        return transactions().inCurrent(task, work);
    }

    @Override
    protected void requirePublished(Object event) {
        PublishedTypes types = published;
        if (types == null) {
            throw TemplateBackend.notStarted();
        }
        types.require(event);
    }

    @Override
    protected void reportCommit(Connection transaction) {
        eventsOf(transaction).ifPresent(CommitReport::register);
    }
}
