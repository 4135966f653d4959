package dev.warren.micronaut;

import dev.warren.internal.connections.TransactionState;
import dev.warren.internal.handlers.CalledMethods;
import dev.warren.internal.handlers.ListenerTransaction;
import dev.warren.internal.handlers.ListenerTransaction.Signal;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import io.micronaut.context.BeanContext;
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

/** Joins and starts Micronaut's JDBC or JPA transactions on the primary data source. Thread-safe. */
@Singleton
final class ManagedTransactions {

    private final TransactionOperations<?> manager;
    private final TransactionResource resource;

    ManagedTransactions(BeanContext beans) {
        var chosen = TransactionManagers.find(beans);
        manager = chosen.manager();
        resource = chosen.resource();
    }

    /** Returns the status of the caller's transaction, if there is one. */
    Optional<TransactionStatus<?>> status() {
        return manager.findTransactionStatus().map(status -> (TransactionStatus<?>) status);
    }

    boolean defersWrites() {
        return resource.defersWrites();
    }

    /** Writes what JPA has deferred in the caller's transaction. */
    void flush() {
        status().ifPresent(resource::flush);
    }

    /** Makes JPA forget the entities of the caller's transaction. */
    void clear() {
        status().ifPresent(resource::clear);
    }

    /** Returns whether the caller's transaction runs on this connection. */
    @SuppressWarnings("ReferenceEquality") // a pool's proxies need not implement equals
    boolean runsOn(Connection connection) {
        return status().filter(status -> resource.connection(status) == connection)
                .isPresent();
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
                || !resource.isActive(status)) {
            throw new IllegalStateException("""
                    Cannot %s: there is no active transaction on the primary data source. Call WarrenTemplate \
                    from a @Transactional method, and not from a @TransactionalEventListener. An @Async method \
                    inherits its caller's transaction, which may have ended, so give it \
                    @Transactional(propagation = REQUIRES_NEW). Jakarta's annotation needs micronaut-data-processor""".formatted(task));
        }
        if (resource.isReadOnly(status)) {
            throw new IllegalStateException(
                    "Cannot %s: the transaction is read-only. Remove readOnly from the outermost @Transactional"
                            .formatted(task));
        }
        return resource.connection(status);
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
                this::flush,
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
            events.in(resource.connection(status));
            requireNoRollback(resource, status);
            status.registerSynchronization(new AbortCheck(resource, status));
            return status;
        });
    }

    /** Micronaut would roll back and return normally, and the event would be acknowledged. */
    private static void requireNoRollback(TransactionResource resource, TransactionStatus<?> status) {
        if (resource.isRollbackOnly(status)) {
            throw CalledMethods.rollbackOnly();
        }
    }

    private static TransactionSystemException failed(String task, SQLException cause) {
        return new TransactionSystemException("Cannot %s: %s".formatted(task, cause.getMessage()), cause);
    }

    /** Runs after the application's before-commit callbacks, which may catch an SQL error as a listener may. */
    private record AbortCheck(TransactionResource resource, TransactionStatus<?> status)
            implements TransactionSynchronization {

        @Override
        public int getOrder() {
            return LOWEST_PRECEDENCE;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            try {
                TransactionState.requireNotAborted(resource.connection(status));
                requireNoRollback(resource, status);
            } catch (SQLException e) {
                throw failed("commit events", e);
            }
        }
    }
}
