package dev.warren.micronaut;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.TransactionState;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.handlers.CalledMethods;
import dev.warren.messaging.handlers.ListenerTransaction;
import dev.warren.messaging.handlers.ListenerTransaction.Signal;
import io.micronaut.transaction.TransactionDefinition;
import io.micronaut.transaction.TransactionDefinition.Isolation;
import io.micronaut.transaction.TransactionOperations;
import io.micronaut.transaction.TransactionStatus;
import io.micronaut.transaction.exceptions.TransactionSystemException;
import io.micronaut.transaction.support.DefaultTransactionDefinition;
import io.micronaut.transaction.support.TransactionSynchronization;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/** Joins and starts Micronaut's JDBC transactions on the primary data source. Thread-safe. */
@Singleton
final class ManagedTransactions {

    private final TransactionOperations<Connection> manager;

    ManagedTransactions(TransactionOperations<Connection> manager) {
        this.manager = manager;
    }

    /** Returns the status of the caller's transaction, if there is one. */
    @SuppressWarnings("unchecked") // the manager is for JDBC connections
    Optional<TransactionStatus<Connection>> status() {
        return manager.findTransactionStatus().map(status -> (TransactionStatus<Connection>) status);
    }

    /** Runs the work in the caller's transaction. */
    <T> T join(String task, Sql.Work<T> work) {
        try {
            return work.in(current(task));
        } catch (SQLException e) {
            throw failed(task, e);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a pool's proxies need not implement equals
    private Connection current(String task) throws SQLException {
        var status = status().orElse(null);
        // During the callbacks of a REQUIRES_NEW transaction, Micronaut reports the status of the suspended one.
        if (status == null
                || status.isCompleted()
                || status.getConnection() != manager.getConnection()
                || manager.getConnection().getAutoCommit()) {
            throw new IllegalStateException("""
                    Cannot %s: there is no active transaction on the primary data source. Call WarrenTemplate \
                    from a @Transactional method, and not from a @TransactionalEventListener""".formatted(task));
        }
        if (status.getTransactionDefinition().isReadOnly().orElse(false)
                && manager.getConnection().isReadOnly()) {
            throw new IllegalStateException(
                    "Cannot %s: the transaction is read-only. Remove readOnly from the outermost @Transactional"
                            .formatted(task));
        }
        return manager.getConnection();
    }

    /** Runs the handling of events in a new transaction, and throws unless that commits. */
    void handle(Sql.Work<?> events) {
        handle(TransactionDefinition.DEFAULT, events);
    }

    boolean isManager(Object candidate) {
        return manager.equals(candidate);
    }

    /** Applies a listener's {@code @Transactional} to the transaction that marks its event as handled. */
    ListenerTransaction forListener(TransactionDefinition declared) {
        var own = new OwnTransactions(
                this,
                declared.getIsolationLevel().filter(it -> it != Isolation.DEFAULT),
                declared.getTimeout().filter(Duration::isPositive));
        return new ListenerTransaction(
                own.isolation().isEmpty() && own.timeout().isEmpty() ? Optional.empty() : Optional.of(own),
                own.isolation().map(Isolation::getCode).orElse(Connection.TRANSACTION_NONE),
                declared.isReadOnly().orElse(false),
                failure -> declared.getDontRollbackOn().stream().anyMatch(it -> it.isInstance(failure)),
                () -> {},
                failure -> Signal.RETRY);
    }

    private record OwnTransactions(ManagedTransactions all, Optional<Isolation> isolation, Optional<Duration> timeout)
            implements Transactions {
        @Override
        public void run(Sql.Work<?> events) {
            var definition = new DefaultTransactionDefinition();
            isolation.ifPresent(definition::setIsolationLevel);
            long began = System.nanoTime();
            all.handle(definition, transaction -> {
                // Micronaut's JDBC transaction manager does not enforce a timeout.
                if (timeout.isPresent()) {
                    Sql.update(
                            transaction,
                            "set local statement_timeout = " + timeout.get().toMillis());
                }
                events.in(transaction);
                if (timeout.isPresent()
                        && System.nanoTime() - began > timeout.get().toNanos()) {
                    throw new IllegalStateException("The listener's transaction timed out after " + timeout.get());
                }
                return transaction;
            });
        }
    }

    private void handle(TransactionDefinition definition, Sql.Work<?> events) {
        manager.execute(definition, status -> {
            events.in(status.getConnection());
            // Micronaut would roll back and return normally, and the event would be acknowledged.
            if (status.isRollbackOnly()) {
                throw CalledMethods.rollbackOnly();
            }
            status.registerSynchronization(new AbortCheck(status));
            return status;
        });
    }

    private static TransactionSystemException failed(String task, SQLException cause) {
        return new TransactionSystemException("Cannot %s: %s".formatted(task, cause.getMessage()), cause);
    }

    /** Runs after the application's before-commit callbacks, which may catch an SQL error as a listener may. */
    private record AbortCheck(TransactionStatus<Connection> status) implements TransactionSynchronization {

        @Override
        public int getOrder() {
            return LOWEST_PRECEDENCE;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            try {
                TransactionState.requireNotAborted(status.getConnection());
            } catch (SQLException e) {
                throw failed("commit events", e);
            }
        }
    }
}
