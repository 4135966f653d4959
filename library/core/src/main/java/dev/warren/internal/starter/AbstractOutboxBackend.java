package dev.warren.internal.starter;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.handlers.CurrentInvocation;
import dev.warren.internal.publish.Publisher;
import dev.warren.internal.publish.TransactionEvents;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.sql.Connection;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs Warren, and stores events and sagas in the transactions of a framework. Thread-safe. */
public abstract class AbstractOutboxBackend implements TemplateBackend {

    private volatile @Nullable Warren warren;

    /** Completes when the latest start has ended. */
    private volatile CompletableFuture<Warren> started = new CompletableFuture<>();

    /** Runs the work on the connection of the caller's transaction, and throws if there is none. */
    protected abstract <T> T inTransaction(String task, Sql.Work<T> work);

    /** Has the end of the caller's transaction reported to the result of {@link #eventsOf}. */
    protected abstract void reportCommit(Connection transaction);

    /** Lets a framework refuse an undeclared event with its own remedy. */
    protected void requirePublished(Object event) {}

    /** Returns empty if the transaction is already being reported. */
    protected final Optional<TransactionEvents> eventsOf(Connection transaction) {
        return warren().unwrap(Publisher.class).reportCommit(transaction);
    }

    /** Blocks until Warren's tables are up to date. It can be called again after {@link #stop}. */
    protected final void startWarren(WarrenBuilder service) {
        started = new CompletableFuture<>();
        try {
            warren = service.start();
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
    public void awaitStart() {
        started.join();
    }

    /** Unlike {@link Warren#stop}, it also works in a listener that closes the application's context. */
    public void stop() {
        Warren running = warren;
        if (running == null) {
            return;
        }
        if (running.unwrap(CurrentInvocation.class).get() == null) {
            running.stop();
            return;
        }
        try {
            running.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void publish(Object event, Map<String, String> headers) {
        inTransaction("publish " + event.getClass().getSimpleName(), transaction -> {
            requirePublished(event);
            reportCommit(transaction);
            warren().publish(transaction, event, headers);
            return event;
        });
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return inTransaction("publish " + event.getClass().getSimpleName(), transaction -> {
            requirePublished(event);
            return warren().publishAt(due, transaction, event, headers);
        });
    }

    @Override
    public boolean cancel(UUID id) {
        return inTransaction("cancel a scheduled event", transaction -> warren().cancel(transaction, id));
    }

    @Override
    public <T> boolean startSaga(SagaDefinition<T> saga, T data) {
        return inTransaction("start saga " + saga.name(), transaction -> {
            reportCommit(transaction);
            return running(saga).startSaga(transaction, saga, data);
        });
    }

    @Override
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason, boolean preventsStart) {
        return inTransaction("cancel saga " + saga.name(), transaction -> {
            reportCommit(transaction);
            return preventsStart
                    ? running(saga).cancelOrPreventSaga(transaction, saga, key, reason)
                    : running(saga).cancelSaga(transaction, saga, key, reason);
        });
    }

    private Warren running(SagaDefinition<?> saga) {
        if (!warren().sagas().names().contains(saga.name())) {
            throw TemplateBackend.unknown(saga);
        }
        return warren();
    }

    @Override
    public Warren warren() {
        Warren current = warren;
        if (current == null) {
            throw TemplateBackend.notStarted();
        }
        return current;
    }
}
