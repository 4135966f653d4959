package dev.warren.internal.handlers;

import dev.warren.internal.connections.Failures;
import dev.warren.messaging.NonRetryableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the transactional methods that one call of a listener reaches. They join the event's transaction, whereas
 * each would have its own under a framework's listener. It belongs to the listener's thread.
 */
public final class CalledMethods implements AutoCloseable {
    private static final ThreadLocal<CalledMethods> CURRENT = new ThreadLocal<>();

    /** PostgreSQL's {@code in_failed_sql_transaction}. */
    private static final String ABORTED = "25P02";

    private final Connection transaction;
    private final ListenerTransaction listener;
    private @Nullable NonRetryableException violation;

    private CalledMethods(Connection transaction, ListenerTransaction listener) {
        this.transaction = transaction;
        this.listener = listener;
    }

    static CalledMethods begin(Connection transaction, ListenerTransaction listener) {
        var methods = new CalledMethods(transaction, listener);
        CURRENT.set(methods);
        return methods;
    }

    /** Returns whether a JDBC isolation level is higher than the lowest that PostgreSQL has. */
    public static boolean isStrict(int isolation) {
        return isolation > Connection.TRANSACTION_READ_COMMITTED;
    }

    /**
     * Call this before a method with a {@linkplain #isStrict strict} isolation level. Outside a listener it does nothing.
     *
     * @param joins whether the method would join the transaction of this connection
     * @throws NonRetryableException if its level would be ignored; the attempt fails even if the listener catches it
     */
    public static void requireIsolation(int wanted, String method, Predicate<Connection> joins) {
        CalledMethods current = CURRENT.get();
        if (current != null
                && wanted > current.listener.isolation()
                && joins.test(current.transaction)
                && wanted > current.actualIsolation()) {
            current.violation = new NonRetryableException("""
                    %s needs the isolation level %s, but would join the listener's transaction, which has a lower \
                    one. Add @Transactional(isolation = %2$s) to the listener, or set \
                    @WarrenListener(transactional = false)""".formatted(
                    method, wanted == Connection.TRANSACTION_SERIALIZABLE ? "SERIALIZABLE" : "REPEATABLE_READ"));
            throw current.violation;
        }
    }

    /** The pool or the database may have raised it. */
    private int actualIsolation() {
        try {
            return transaction.getTransactionIsolation();
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot read the isolation level of the listener's transaction", e);
        }
    }

    void requireHonoured() {
        if (violation != null) {
            throw violation;
        }
    }

    /** Returns the failure for a listener that returned although its transaction can only roll back. */
    public static IllegalStateException rollbackOnly() {
        return new IllegalStateException("""
                The listener's transaction was marked as rollback-only, usually because the listener caught the \
                exception of a @Transactional method. Add that exception to the method's noRollbackFor, or set \
                @WarrenListener(transactional = false) and publish in a @Transactional method""");
    }

    /** Adds the remedy to a failure that only follows from an exception that the listener has caught. */
    static Exception explained(Exception failure) {
        IllegalStateException explanation;
        if (Failures.causes(failure).stream().anyMatch(NonRetryableException.class::isInstance)) {
            return failure;
        } else if (Failures.sqlState(failure).filter(ABORTED::equals).isPresent()) {
            explanation = new IllegalStateException("""
                    The transaction was aborted by an SQL error that was caught and not rethrown: %s. Use ON CONFLICT, \
                    roll back to a savepoint, or set @WarrenListener(transactional = false)""".formatted(Failures.reason(Failures.deepest(failure))));
        } else if (failure.getClass().getSimpleName().equals("UnexpectedRollbackException")) {
            explanation = rollbackOnly();
        } else if (String.valueOf(failure.getMessage()).contains("propagation 'never'")) {
            explanation = new IllegalStateException("""
                    The listener has a transaction, but called a method with the propagation NEVER. Set \
                    @WarrenListener(transactional = false)""");
        } else {
            return failure;
        }
        // Not as the cause, because a dead letter shows only the database's text if there is one.
        explanation.setStackTrace(failure.getStackTrace());
        return explanation;
    }

    @Override
    public void close() {
        CURRENT.remove();
    }
}
