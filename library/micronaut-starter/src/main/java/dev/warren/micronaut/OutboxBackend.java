package dev.warren.micronaut;

import dev.warren.WarrenBuilder;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.starter.AbstractOutboxBackend;
import dev.warren.messaging.database.Sql;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.sql.Connection;

/** Runs Warren on the application's database and broker. Thread-safe. */
@Singleton
@Requires(property = Backend.ENABLED, notEquals = "false")
final class OutboxBackend extends AbstractOutboxBackend implements Backend {

    private final ManagedTransactions transactions;
    private final TestTransaction testTransaction;

    OutboxBackend(ManagedTransactions transactions, TestTransaction testTransaction) {
        this.transactions = transactions;
        this.testTransaction = testTransaction;
    }

    @Override
    public void start(WarrenBuilder service) {
        service.unwrap(FrameworkHooks.class).beforeAwaitIdle(testTransaction::requireNothingUnsent);
        startWarren(service.transactions(transactions::handle));
    }

    @Override
    protected <T> T inTransaction(String task, Sql.Work<T> work) {
        return transactions.join(task, work);
    }

    @Override
    protected void reportCommit(Connection transaction) {
        eventsOf(transaction).ifPresent(it -> CommitReport.register(transactions, it));
        testTransaction.published();
    }
}
