package dev.warren.spring;

import dev.warren.internal.connections.TransactionState;
import dev.warren.internal.handlers.CalledMethods;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The Spring-managed transactions on the application's database. Thread-safe. */
final class ApplicationTransactions {

    private final DataSource database;
    private final TransactionTemplate required;
    private final TransactionTemplate requiresNew;
    private final CompletedTransactions completed;
    private final ScopedValue<TransactionStatus> handling = ScopedValue.newInstance();

    ApplicationTransactions(BeanFactory beans, DataSource database, PlatformTransactionManager manager) {
        this.database = database;
        required = new TransactionTemplate(manager);
        requiresNew = new TransactionTemplate(manager);
        requiresNew.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        completed = beans.getBean(EarlyCalls.class).completed;
        // A manager of a parent context has not passed the post-processor.
        beans.getBeanProvider(ConfigurableTransactionManager.class).forEach(completed::observe);
    }

    /** Returns operations that join the current transaction or start one. */
    TransactionOperations required() {
        return required;
    }

    boolean isManager(PlatformTransactionManager manager) {
        return manager.equals(required.getTransactionManager());
    }

    /** Returns whether a manager's transactions include the application's database. It may start an empty one. */
    boolean isOnDatabase(PlatformTransactionManager manager) {
        return isManager(manager)
                || Boolean.TRUE.equals(new TransactionTemplate(manager)
                        .execute(status -> TransactionSynchronizationManager.hasResource(database)));
    }

    /** Returns whether the manager does nothing but begin and end JDBC transactions on the application's database. */
    boolean hasPlainManager() {
        return required.getTransactionManager() instanceof DataSourceTransactionManager manager
                && List.of(DataSourceTransactionManager.class, JdbcTransactionManager.class)
                        .contains(manager.getClass())
                && database.equals(manager.getDataSource())
                && manager.getTransactionExecutionListeners().stream().allMatch(ApplicationTransactions::isOwn);
    }

    /** Returns whether a callback is one of those of Warren that run no statement after a commit. */
    static boolean isOwn(Object callback) {
        return List.of(
                        ApplicationTransactions.class,
                        CompletedTransactions.class,
                        CommitReport.class,
                        TransactionOutcome.class,
                        EventTransactions.class)
                .contains(callback.getClass().getNestHost());
    }

    /** Makes the manager use this connection for the transaction that the work starts. */
    void withConnection(Connection connection, Runnable work) {
        TransactionSynchronizationManager.bindResource(database, new ConnectionHolder(connection));
        try {
            work.run();
        } finally {
            TransactionSynchronizationManager.unbindResource(database);
        }
    }

    /** Runs the handling of events in a new transaction, and throws unless that commits. */
    void handle(TransactionOperations transaction, Sql.Work<?> events) {
        transaction.executeWithoutResult(status -> {
            ScopedValue.where(handling, status).run(() -> inCurrent("handle events", events));
            if (status.isRollbackOnly()) {
                throw CalledMethods.rollbackOnly();
            }
            TransactionSynchronizationManager.registerSynchronization(new AbortCheck());
        });
    }

    /** Writes what JPA has deferred in the transaction of {@link #handle}. */
    void flush() {
        handling.get().flush();
    }

    /** Returns whether the transaction of {@link #handle} can still be committed. */
    boolean canCommit() {
        return !handling.get().isRollbackOnly() && inCurrent("handle events", ApplicationTransactions::isIntact);
    }

    private static boolean isIntact(Connection transaction) {
        try {
            TransactionState.requireNotAborted(transaction);
            return true;
        } catch (SQLException aborted) {
            return false;
        }
    }

    /** Runs after the application's before-commit callbacks, which may catch an SQL error as a listener may. */
    private final class AbortCheck implements TransactionSynchronization {
        @Override
        public void beforeCommit(boolean readOnly) {
            inCurrent("commit events", transaction -> {
                TransactionState.requireNotAborted(transaction);
                return transaction;
            });
        }
    }

    /** Starts a new transaction if the current one has ended, because Spring would only log an exception there. */
    void inCurrentOrNew(Runnable work) {
        if (completed.includesCurrent(database)) {
            requiresNew.executeWithoutResult(status -> work.run());
        } else {
            work.run();
        }
    }

    /** @throws IllegalStateException if there is no open transaction on the application's database */
    void requireCurrent(String task) {
        if (completed.includesCurrent(database)) {
            throw new IllegalStateException("""
                    Cannot %s: the transaction has already been committed or rolled back. \
                    Use @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT), \
                    or start a new transaction with @Transactional(propagation = REQUIRES_NEW)""".formatted(task));
        }
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.hasResource(database)) {
            throw new IllegalStateException(
                    ("Cannot %s: there is no transaction on the application's database. Use @Transactional "
                                    + "with a transaction manager for that database")
                            .formatted(task));
        }
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            throw new IllegalStateException(
                    "Cannot %s: the transaction is read-only. Remove readOnly from the outermost @Transactional"
                            .formatted(task));
        }
    }

    /** Runs the work on the connection of the current transaction. */
    <T> T inCurrent(String task, Sql.Work<T> work) {
        requireCurrent(task);
        Connection connection = DataSourceUtils.getConnection(database);
        try {
            return work.in(connection);
        } catch (SQLException e) {
            throw new UncategorizedSQLException(task, null, e);
        } finally {
            DataSourceUtils.releaseConnection(connection, database);
        }
    }
}
