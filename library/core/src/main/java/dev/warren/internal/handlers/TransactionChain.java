package dev.warren.internal.handlers;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.connections.TransactionState;
import dev.warren.internal.consume.CrashCounters;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.jdbc.ChainedTransactions;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the transactions of consecutive messages on one connection, and sends each commit together with the next message's
 * {@link InboxClaim}. That saves one round trip in three for a typical handler. Every message still has its own transaction.
 *
 * <p>It works only where Warren itself commits or the manager is {@link ChainedTransactions}, and where no interceptor has to run between two transactions. It belongs to
 * the thread that created it.
 */
final class TransactionChain implements AutoCloseable {

    /** After this the connection goes back to the pool, and other groups of threads get their turn at it. */
    private static final Duration LONGEST = Duration.ofMillis(100);

    private record Claimed(Task task, BorrowedConnection borrowed, InboxClaim claim) {}

    private final HandlerEnvironment environment;
    private final Backlog backlog;
    private final Predicate<Task> mayStart;
    private final long began = System.nanoTime();
    private @Nullable Claimed next;
    private boolean handedOver;

    TransactionChain(HandlerEnvironment environment, Backlog backlog, Predicate<Task> mayStart) {
        this.environment = environment;
        this.backlog = backlog;
        this.mayStart = mayStart;
    }

    /** Ordered events are left out, because the next one about their subject waits until the chain has ended. */
    static boolean accepts(Task task) {
        var execution = task.handler().execution();
        return execution.transactional()
                && task.handler().transactions() == null
                && execution.batchSize() == 1
                && task.handler().limits().isEmpty()
                && !task.handler().ordered()
                && !Predecessors.areNamed(task.delivery().properties())
                && !CrashCounters.isSuspect(task.delivery());
    }

    /** What a transaction does with its connection, and with its claim if that is already made. */
    interface Work {
        void in(Connection transaction, @Nullable InboxClaim claim) throws SQLException;
    }

    /** Hands over the task that the last commit has claimed, or null. The caller handles it in {@link #transact} and finishes it. */
    @Nullable
    Task next() {
        handedOver = true;
        return next == null ? null : next.task();
    }

    /** Returns only if the transaction is committed. */
    void transact(Work work) throws SQLException {
        Claimed claimed = next;
        next = null;
        var borrowed =
                claimed == null ? BorrowedConnection.forTransactions(environment.database()) : claimed.borrowed();
        try {
            Connection transaction = borrowed.connection();
            String session = claimed == null
                    ? InboxClaim.applicationName(transaction)
                    : claimed.claim().session();
            InboxClaim claim = claimed == null ? null : claimed.claim();
            if (environment.transactions() instanceof ChainedTransactions manager) {
                transactIn(manager, borrowed, session, it -> {
                    work.in(it, claim);
                    return true;
                });
            } else {
                work.in(transaction, claim);
                commit(borrowed, session);
            }
        } finally {
            if (next == null) {
                borrowed.close();
            }
        }
    }

    private void transactIn(ChainedTransactions manager, BorrowedConnection borrowed, String session, Sql.Work<?> work)
            throws SQLException {
        var hasBegun = new AtomicBoolean();
        try {
            manager.runOn(
                    borrowed.connection(),
                    transaction -> {
                        hasBegun.set(true);
                        return work.in(transaction);
                    },
                    () -> borrowed.replaceCommit(() -> {
                        commit(borrowed, session);
                        return null;
                    }));
        } finally {
            borrowed.replaceCommit(null);
            // Otherwise the manager has not ended the transaction, which may hold the claim of an unhandled message.
            if (hasBegun.get() && next == null) {
                borrowed.restoreAutoCommit();
            }
        }
    }

    private void commit(BorrowedConnection borrowed, String session) throws SQLException {
        TransactionState.requireNotAborted(borrowed.connection());
        Task following = System.nanoTime() - began < LONGEST.toNanos()
                        && BorrowedConnection.mayCommitInStatement(borrowed.connection())
                ? backlog.poll(it -> accepts(it) && mayStart.test(it))
                : null;
        if (following == null) {
            borrowed.commit();
        } else {
            commitAndClaim(borrowed, following, session);
        }
    }

    /** If this throws, either the commit or the claim has failed, and only the inbox can tell which. */
    private void commitAndClaim(BorrowedConnection borrowed, Task following, String session) throws SQLException {
        try {
            InboxClaim claim = InboxClaim.afterCommit(
                    borrowed.connection(),
                    following,
                    session,
                    environment.machine().now());
            next = new Claimed(following, borrowed, claim);
            handedOver = false;
        } finally {
            if (next == null) {
                backlog.putBack(following);
            }
        }
    }

    /** Rolls back a claim that was not used. */
    @Override
    public void close() {
        if (next != null) {
            next.borrowed().close();
            if (!handedOver) {
                backlog.putBack(next.task());
            }
            next = null;
        }
    }
}
