package dev.warren.micronaut;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Runs Warren on the application's database and broker. Thread-safe. */
@Singleton
@Requires(property = Backend.ENABLED, notEquals = "false")
final class OutboxBackend implements Backend {

    private final ManagedTransactions transactions;
    private final TestTransaction testTransaction;
    private final CompletableFuture<Warren> started = new CompletableFuture<>();

    OutboxBackend(ManagedTransactions transactions, TestTransaction testTransaction) {
        this.transactions = transactions;
        this.testTransaction = testTransaction;
    }

    @Override
    public void start(WarrenBuilder service) throws InterruptedException {
        try {
            service.beforeAwaitIdle(testTransaction::requireNothingUnsent);
            started.complete(service.transactions(transactions::handle).start());
        } finally {
            // After a failed start, this releases the threads that still wait.
            started.cancel(false);
        }
    }

    @Override
    public void awaitStart() {
        started.join();
    }

    void stop() {
        if (started.state() == Future.State.SUCCESS) {
            warren().stopWithContext();
        }
    }

    @Override
    public void publish(Object event, Map<String, String> headers) {
        joinAndReport("publish " + event.getClass().getSimpleName(), transaction -> {
            warren().publish(transaction, event, headers);
            return event;
        });
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return transactions.join(
                "publish " + event.getClass().getSimpleName(), it -> warren().publishAt(due, it, event, headers));
    }

    @Override
    public boolean cancel(UUID id) {
        return transactions.join("cancel a scheduled event", it -> warren().cancel(it, id));
    }

    @Override
    public <T> boolean startSaga(SagaDefinition<T> saga, T data) {
        return joinAndReport("start saga " + saga.name(), it -> running(saga).startSaga(it, saga, data));
    }

    @Override
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason, boolean preventsStart) {
        return joinAndReport(
                "cancel saga " + saga.name(),
                it -> preventsStart
                        ? running(saga).cancelOrPreventSaga(it, saga, key, reason)
                        : running(saga).cancelSaga(it, saga, key, reason));
    }

    /** Runs work that publishes events in the caller's transaction, and reports the commit to Warren. */
    private <T> T joinAndReport(String task, Sql.Work<T> work) {
        return transactions.join(task, transaction -> {
            CommitReport.register(transactions, transaction, warren());
            testTransaction.published();
            return work.in(transaction);
        });
    }

    private Warren running(SagaDefinition<?> saga) {
        if (!warren().sagas().names().contains(saga.name())) {
            throw Backend.unknown(saga);
        }
        return warren();
    }

    @Override
    public Warren warren() {
        if (started.state() != Future.State.SUCCESS) {
            throw Backend.notStarted();
        }
        return started.resultNow();
    }
}
