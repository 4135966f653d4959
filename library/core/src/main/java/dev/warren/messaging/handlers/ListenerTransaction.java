package dev.warren.messaging.handlers;

import dev.warren.messaging.consume.CommitAndFailException;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a listener's transaction annotation asks of the transaction that also marks its event as handled.
 *
 * @param transactions starts that transaction; empty if the service's way fits
 * @param keepsChanges whether a no-rollback rule matches a failure
 * @param flush writes what the framework has deferred, so that a failure in it counts against this event
 */
@ApiStatus.Internal
public record ListenerTransaction(
        Optional<Transactions> transactions, boolean readOnly, Predicate<Throwable> keepsChanges, Runnable flush) {

    /** For a listener without a transaction annotation. */
    public static ListenerTransaction usual(Runnable flush) {
        return new ListenerTransaction(Optional.empty(), false, failure -> false, flush);
    }

    public interface Call {
        void run() throws Exception;
    }

    public void run(Connection transaction, Call listener) throws Exception {
        try (var calls = AdvisedCalls.begin(transaction, this)) {
            if (readOnly) {
                runReadOnly(transaction, listener);
            } else {
                listener.run();
                flush.run();
            }
        } catch (Exception e) {
            throw !readOnly && keepsChanges.test(e) ? new CommitAndFailException(e) : e;
        }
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
