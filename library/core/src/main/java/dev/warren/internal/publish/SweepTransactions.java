package dev.warren.internal.publish;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.internal.support.ProblemLog;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the sweep's transactions, each of which first deletes the confirmed rows, and reports their failures. Only
 * {@link #outage} is thread-safe.
 */
final class SweepTransactions {

    private static final Logger log = LoggerFactory.getLogger(OutboxSweep.class);

    interface Statements {
        void run() throws SQLException;
    }

    final Transactions transactions;
    final Outbox outbox;
    final Outgoing outgoing;
    private final Consumer<Action> onFailure;
    private final ProblemLog problems = new ProblemLog(log);
    private final List<UUID> confirmed = new ArrayList<>();
    private boolean hasFailed;
    private volatile @Nullable String outage;

    SweepTransactions(Transactions transactions, Outbox outbox, Outgoing outgoing, Consumer<Action> onFailure) {
        this.transactions = transactions;
        this.outbox = outbox;
        this.outgoing = outgoing;
        this.onFailure = onFailure;
    }

    /** Takes the relay's new confirms, and returns whether there are any. */
    boolean collectConfirms() {
        return confirmed.addAll(outgoing.takeConfirmed());
    }

    int confirmed() {
        return confirmed.size();
    }

    void deleteConfirmed() {
        if (!confirmed.isEmpty()) {
            attempt(() -> run(transaction -> true));
        }
    }

    <T> T run(Sql.Work<T> work) throws SQLException {
        T result = Availability.callPipelined(transactions, transaction -> {
            outbox.delete(transaction, List.copyOf(confirmed));
            return work.in(transaction);
        });
        outgoing.forget(confirmed);
        confirmed.clear();
        hasFailed = false;
        outage = null;
        problems.ended("outage", "The database is available again, and the outbox is swept");
        return result;
    }

    /** Reports a failure instead of throwing it. */
    void attempt(Statements statements) {
        try {
            statements.run();
        } catch (SQLException
                | RuntimeException
                | StackOverflowError
                | LinkageError
                | AssertionError
                | OutOfMemoryError e) {
            hasFailed = true;
            report(e);
        }
    }

    private void report(Throwable failure) {
        Verdict verdict = FailurePolicy.of(Work.OUTBOX_SWEEP, transactions).classify(failure);
        outage = verdict.action() == Action.OUTAGE ? Failures.describeOutage(verdict.cause()) : null;
        onFailure.accept(verdict.action());
        if (outage != null) {
            problems.occurred(
                    "outage",
                    ("The outbox is not swept until the database recovers: %s. Its messages are kept, and the sweep"
                                    + " resumes automatically")
                            .formatted(outage));
        } else if (verdict.action() != Action.REPEAT) {
            problems.occurred(
                    "failure",
                    "The sweep of the outbox failed and will be retried with less work: " + Failures.reason(failure));
        }
    }

    void pollSucceeded() {
        problems.ended("failure", "The sweep of the outbox works again");
    }

    /** Returns whether the last transaction has failed. */
    boolean hasFailed() {
        return hasFailed;
    }

    @Nullable
    String outage() {
        return outage;
    }
}
