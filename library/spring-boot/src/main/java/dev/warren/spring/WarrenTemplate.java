package dev.warren.spring;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.TransactionState;
import dev.warren.messaging.deadletters.DeadLetters;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Publishes events in the transactions of the application. It consumes them from when all beans are there, which is after the application's own migrations,
 * until no request is served any more. Thread-safe.
 */
@API(status = STABLE)
public final class WarrenTemplate implements SmartLifecycle {

    /** Begins before the web server, whose requests publish events, and ends after it. */
    private static final int BEFORE_REQUESTS = DEFAULT_PHASE - 4096;

    private final DataSource database;
    private final TransactionOperations transactions;
    private final CompletedTransactions completed;
    private final Supplier<WarrenBuilder> application;
    private final CompletableFuture<Warren> started = new CompletableFuture<>();
    private volatile boolean running;

    /** @param application asked when all its beans are there */
    WarrenTemplate(
            DataSource database,
            TransactionOperations transactions,
            CompletedTransactions completed,
            Supplier<WarrenBuilder> application) {
        this.database = database;
        this.transactions = transactions;
        this.completed = completed;
        this.application = application;
    }

    /**
     * Publishes an event with whatever else the caller's transaction changes: it goes out soon after the commit, and never after a rollback.
     *
     * @throws IllegalStateException if there is no transaction on the application's database, or it has already ended, as in an
     *     {@code AFTER_COMMIT} listener
     * @throws IllegalArgumentException if the application does not publish such events
     */
    public void publish(Object event) {
        publish(event, Map.of());
    }

    /** As {@link #publish(Object)}, with headers; see {@link Warren#publish(Connection, Object, Map)}. */
    public void publish(Object event, Map<String, String> headers) {
        inTransaction("publish " + event.getClass().getSimpleName(), transaction -> {
            warren().publish(transaction, event, headers);
            return event;
        });
    }

    /**
     * Publishes an event later, if the caller's transaction is committed: soon after it is due, whichever instance of the application runs then.
     *
     * @return what {@link #cancel} takes
     */
    public UUID publishAt(Instant due, Object event) {
        return publishAt(due, event, Map.of());
    }

    /** As {@link #publishAt(Instant, Object)}, with headers. */
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return inTransaction(
                "publish " + event.getClass().getSimpleName(), it -> warren().publishAt(due, it, event, headers));
    }

    /** Takes back what {@link #publishAt} was to publish, with the caller's transaction; false if it was due already. */
    public boolean cancel(UUID later) {
        return inTransaction("take an event back", it -> warren().cancel(it, later));
    }

    /** Events that could not be handled: why, and the way back. */
    public DeadLetters deadLetters() {
        return warren().deadLetters();
    }

    /** The engine itself, for requests, the registry, held events and pausing listeners. */
    public Warren warren() {
        Warren warren = started.getNow(null);
        if (warren == null) {
            throw new IllegalStateException(
                    "events are published once all beans are there: not in a constructor or @PostConstruct");
        }
        return warren;
    }

    private <T> T inTransaction(String task, Sql.Work<T> work) {
        if (completed.includesCurrent()) {
            throw new IllegalStateException("""
                    Cannot %s: the transaction has already been committed or rolled back. \
                    Use @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT), \
                    or start a new transaction with @Transactional(propagation = REQUIRES_NEW)""".formatted(task));
        }
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.hasResource(database)) {
            throw new IllegalStateException(
                    "no transaction on the application's database in which to %s: call it in a method with @Transactional"
                            .formatted(task));
        }
        Connection connection = DataSourceUtils.getConnection(database);
        try {
            return work.in(connection);
        } catch (SQLException e) {
            throw new UncategorizedSQLException(task, null, e);
        } finally {
            DataSourceUtils.releaseConnection(connection, database);
        }
    }

    /** Blocks until the runtime's tables are there. */
    @Override
    public void start() {
        // A transaction manager of another database would be found out by the first event, and that would be to blame.
        transactions.executeWithoutResult(status -> inTransaction("handle events", Connection::getAutoCommit));
        try {
            started.complete(application.get().transactions(this::handle).start());
            running = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before the tables were there", e);
        }
    }

    private void handle(Sql.Work<?> events) {
        // A handler may want to publish something.
        started.join();
        transactions.executeWithoutResult(status -> {
            inTransaction("handle events", events);
            TransactionSynchronizationManager.registerSynchronization(new AbortCheck());
        });
    }

    /** Runs after the application's before-commit callbacks, which may catch an SQL error as a listener may. */
    private final class AbortCheck implements TransactionSynchronization {
        @Override
        public void beforeCommit(boolean readOnly) {
            inTransaction("commit events", transaction -> {
                TransactionState.requireNotAborted(transaction);
                return transaction;
            });
        }
    }

    /** See {@link Warren#close()}. */
    @Override
    public void stop() {
        running = false;
        try {
            warren().close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** It is started once: tests that pause their application find it as it was. */
    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return BEFORE_REQUESTS;
    }
}
