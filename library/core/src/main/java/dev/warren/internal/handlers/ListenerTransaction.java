package dev.warren.internal.handlers;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.AcknowledgeException;
import dev.warren.internal.consume.CommitAndFailException;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a listener's transaction annotation asks of the transaction that also marks its event as handled.
 *
 * @param transactions starts that transaction; empty if the service's way fits
 * @param isolation the JDBC level that it starts with, or a lower number for the default
 * @param keepsChanges whether a no-rollback rule matches a failure
 * @param flush writes what the framework has deferred, so that a failure in it counts against this event
 * @param signal what the framework's own listeners mean by an exception
 */
public record ListenerTransaction(
        Optional<Transactions> transactions,
        int isolation,
        boolean readOnly,
        Predicate<Throwable> keepsChanges,
        Runnable flush,
        Function<Throwable, Signal> signal) {

    public enum Signal {
        RETRY,
        REJECT,
        ACKNOWLEDGE
    }

    /** For a listener without a transaction annotation. */
    public static ListenerTransaction usual(Runnable flush) {
        return new ListenerTransaction(
                Optional.empty(), Connection.TRANSACTION_NONE, false, failure -> false, flush, failure -> Signal.RETRY);
    }

    /** Returns the error for a listener with queues that neither declares nor declines a transaction. */
    public static IllegalArgumentException notChosen() {
        return new IllegalArgumentException("""
                it has queues, so it must choose whether its calls share one transaction. Set transactional = false \
                to let each call commit separately and accept repeated calls, or add @Transactional with the default \
                propagation and the transaction manager of Warren's database""");
    }

    /** Returns the error for a transactional listener whose changes cannot commit with its inbox row. */
    public static IllegalArgumentException onAnotherDatabase() {
        return new IllegalArgumentException("""
                its transaction manager does not include Warren's database, so a retry or a crash can repeat its \
                changes. Set transactional = false to accept repeated calls""");
    }

    public interface Call {
        void run() throws Exception;
    }

    public void run(Connection transaction, Call listener) throws Exception {
        try (var methods = CalledMethods.begin(transaction, this)) {
            try (var calls = AdvisedCalls.begin(transaction, this)) {
                if (readOnly) {
                    runReadOnly(transaction, listener);
                } else {
                    listener.run();
                    flush.run();
                }
            } catch (Exception e) {
                methods.requireHonoured();
                fail(e, !readOnly && keepsChanges.test(e));
            }
            methods.requireHonoured();
        }
    }

    private void fail(Exception thrown, boolean commits) throws Exception {
        if (signal.apply(thrown) != Signal.ACKNOWLEDGE) {
            throw commits ? new CommitAndFailException(thrown) : CalledMethods.explained(rejectedOr(thrown));
        }
        if (!commits) {
            throw new AcknowledgeException(thrown);
        }
        flush.run();
    }

    /** Calls a listener that has no transaction. */
    public void runWithout(Call listener) throws Exception {
        try {
            listener.run();
        } catch (Exception e) {
            if (signal.apply(e) != Signal.ACKNOWLEDGE) {
                throw rejectedOr(e);
            }
        }
    }

    private Exception rejectedOr(Exception thrown) {
        if (signal.apply(thrown) != Signal.REJECT) {
            return thrown;
        }
        var rejection = new NonRetryableException(thrown.toString());
        rejection.initCause(thrown);
        return rejection;
    }

    /** The inbox entry needs a read-write transaction. PostgreSQL allows writes again when the savepoint ends. */
    private void runReadOnly(Connection transaction, Call listener) throws Exception {
        var savepoint = transaction.setSavepoint();
        Sql.update(transaction, "set transaction read only");
        try {
            listener.run();
            flush.run();
        } catch (Exception e) {
            // Without the cause, because its SQLSTATE would be taken for a failover.
            throw Failures.isReadOnly(e)
                    ? new IllegalStateException("The listener's transaction is read-only, so remove readOnly to write: "
                            + Failures.reason(e))
                    : e;
        }
        transaction.releaseSavepoint(savepoint);
    }
}
