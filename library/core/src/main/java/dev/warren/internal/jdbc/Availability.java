package dev.warren.internal.jdbc;

import dev.warren.internal.connections.ConnectionWatchdog;
import dev.warren.internal.connections.Eviction;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.connections.JdbcTransactions;
import dev.warren.internal.connections.LoginRole;
import dev.warren.internal.connections.Pipeline;
import dev.warren.internal.connections.TransactionState;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** Finds out whether the database accepts writes. An SQLSTATE alone does not tell an outage from one bad statement. */
public final class Availability {

    /** Ends a check even if the pool keeps handing out connections that were discarded. */
    private static final int MOST_DISCARDED = 200;

    /** Every message needs both tables, so a lock on either is an outage. */
    private static final String WRITE =
            "with unchanged as (delete from /*warren.*/outbox where false) delete from /*warren.*/inbox where false";

    private static final String SESSION_AGE = """
            select (1000 * extract(epoch from clock_timestamp() - backend_start))::bigint as millis
            from pg_stat_activity where pid = pg_backend_pid() and backend_start is not null""";

    private record Managed(Transactions transactions) implements ConnectionWatchdog.Source {
        @Override
        public void withConnection(ConnectionWatchdog.ConnectionWork work) throws SQLException {
            transactions.run(transaction -> {
                work.run(transaction);
                return true;
            });
        }
    }

    private Availability() {}

    /**
     * Runs a write that changes nothing, in a new transaction. Discards connections that are read-only or do not find the tables
     * until it gets one that works or is new, so one call gets past all that a pool has kept from before a fail-over.
     *
     * @throws SQLException with the cause if the database is unreachable or read-only
     */
    public static void require(Transactions transactions) throws SQLException {
        long began = System.nanoTime();
        for (int discarded = 0; ; discarded++) {
            boolean isFirst = discarded == 0;
            var mayBeStale = new AtomicBoolean();
            try {
                run(transactions, transaction -> {
                    mayBeStale.set(isFirst || wasOpenedBefore(transaction, began));
                    try {
                        return Sql.update(transaction, WRITE);
                    } catch (SQLException e) {
                        if (isMissingTable(e)) {
                            Eviction.abort(transaction);
                        }
                        throw e;
                    }
                });
                return;
            } catch (SQLException | RuntimeException e) {
                if (!(Failures.isReadOnly(e) || isMissingTable(e))
                        || !mayBeStale.get()
                        || discarded == MOST_DISCARDED) {
                    throw e;
                }
            }
        }
    }

    /** Application code may have left another search path in the session. */
    private static boolean isMissingTable(Throwable e) {
        return Failures.sqlState(e).filter("42P01"::equals).isPresent();
    }

    private static boolean wasOpenedBefore(Connection connection, long nanoTime) throws SQLException {
        LoginRole.Query<List<Long>> query = () -> Sql.select(connection, SESSION_AGE, row -> row.number("millis"));
        List<Long> ages = query.run();
        if (ages.isEmpty()) {
            ages = LoginRole.run(connection, query);
        }
        return !ages.isEmpty() && ages.getFirst() > TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanoTime);
    }

    /** Like {@link #run}, and returns the result. Fails if the work has left the transaction aborted. */
    public static <T> T call(Transactions transactions, Sql.Work<T> work) throws SQLException {
        var result = new ArrayList<T>(1);
        run(transactions, transaction -> {
            result.add(work.in(transaction));
            // The application's transaction manager may not check this.
            TransactionState.requireNotAborted(transaction);
            return result;
        });
        return result.getLast();
    }

    /** Like {@link #call}, for work whose statements may be {@linkplain Sql#defer deferred}. */
    public static <T> T callPipelined(Transactions transactions, Sql.Work<T> work) throws SQLException {
        return call(transactions, transaction -> {
            var pipeline = new Pipeline(transaction);
            T result = work.in(pipeline.connection());
            if (transactions instanceof JdbcTransactions) {
                pipeline.flushAndCommit();
            } else {
                pipeline.flush();
            }
            return result;
        });
    }

    /**
     * Runs the work in a transaction of any manager, and discards the connection if it is read-only. If the work loses
     * its connection, that failure is thrown, even where the manager would report only its failed rollback.
     */
    public static void run(Transactions transactions, Sql.Work<?> work) throws SQLException {
        var failure = new AtomicReference<Exception>();
        // Warren's own transactions are watched where their connection is borrowed.
        try (var use =
                transactions instanceof JdbcTransactions ? null : ConnectionWatchdog.begin(new Managed(transactions))) {
            transactions.run(transaction -> {
                try {
                    if (use != null) {
                        use.obtained(transaction);
                    }
                    return work.in(transaction);
                } catch (SQLException | RuntimeException e) {
                    Eviction.discardIfReadOnly(transaction, e);
                    failure.set(e);
                    throw e;
                }
            });
        } catch (SQLException | RuntimeException e) {
            Exception first = failure.get();
            if (first == null
                    || !Failures.isLostConnection(first)
                    || Failures.causes(e).contains(first)) {
                throw e;
            }
            if (first instanceof SQLException sql) {
                throw sql;
            }
            throw (RuntimeException) first;
        }
    }
}
