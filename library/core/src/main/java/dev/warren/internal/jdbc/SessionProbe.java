package dev.warren.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the server whether it is working on requests that have had no response. */
final class SessionProbe {
    private static final Logger log = LoggerFactory.getLogger(ConnectionWatchdog.class);

    /** Concurrent tries in each round. The pool's idle connections may be half open too, and each try discards one. */
    private static final List<Integer> TRIES = List.of(1, 4, 16);

    private static final int ROUND_SECONDS = 3;

    /**
     * The sessions that a request can belong to. Behind a pooler the process id is unknown, so every old transaction of
     * the role is one. A session whose state is hidden counts as working.
     */
    private static final String SESSIONS = """
            select pid, pg_backend_pid() = ? as direct,
                coalesce(state_change < clock_timestamp() - interval '5 seconds'
                    and (state like 'idle%' or wait_event in ('ClientRead', ?)), false) as stopped
            from pg_stat_activity
            where datname = current_database() and usename = session_user and pid <> pg_backend_pid()
                and case when pg_backend_pid() = ?
                    then pid = ? and coalesce(backend_start < clock_timestamp() - ? * interval '1 millisecond', true)
                    else state is null or state = 'disabled' or xact_start < clock_timestamp() - interval '10 seconds' end""";

    enum Verdict {
        WORKING,
        LOST,
        UNKNOWN
    }

    private SessionProbe() {}

    /** Blocks for up to ten seconds. Has no entry for a request about which nothing could be found out. */
    static Map<RoundTrip, Verdict> ask(ConnectionWatchdog.Source source, List<RoundTrip> trips) {
        var verdicts = new ConcurrentHashMap<RoundTrip, Verdict>();
        Callable<Boolean> oneTry = () -> {
            try {
                source.withConnection(connection -> verdicts.putAll(ask(connection, trips)));
            } catch (SQLException | RuntimeException e) {
                log.debug("Could not check the sessions of unresponsive connections: {}", e.toString());
            }
            return true;
        };
        // Interrupting a virtual thread closes the socket that it waits for, even inside the pool.
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            long end = System.nanoTime();
            for (int round = 0; round < TRIES.size() && verdicts.isEmpty(); round++) {
                TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
                end = System.nanoTime() + TimeUnit.SECONDS.toNanos(ROUND_SECONDS);
                threads.invokeAll(Collections.nCopies(TRIES.get(round), oneTry), ROUND_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdown();
        }
        return verdicts;
    }

    private static Map<RoundTrip, Verdict> ask(Connection connection, List<RoundTrip> trips) throws SQLException {
        var verdicts = new HashMap<RoundTrip, Verdict>();
        var own = connection.unwrap(PgConnection.class);
        boolean isStandby = "on".equals(own.getParameterStatus("in_hot_standby"));
        for (RoundTrip trip : trips) {
            // A data source may route to several servers, whose sessions this one does not know.
            boolean isSameServer = !isStandby && own.getURL().equals(trip.driver.getURL());
            verdicts.put(trip, isSameServer ? ask(connection, own.getBackendPID(), trip) : Verdict.UNKNOWN);
        }
        return verdicts;
    }

    private static Verdict ask(Connection connection, int ownPid, RoundTrip trip) throws SQLException {
        try (var query = connection.prepareStatement(SESSIONS)) {
            query.setInt(1, ownPid);
            // Only the application's results can be so large that sending them takes this long.
            query.setString(2, trip.isRepeatable ? "ClientWrite" : "ClientRead");
            query.setInt(3, ownPid);
            query.setInt(4, trip.driver.getQueryExecutor().getBackendPID());
            query.setLong(5, trip.age().toMillis());
            try (var session = query.executeQuery()) {
                while (session.next()) {
                    if (!session.getBoolean("stopped") || trip.isUploading()) {
                        return Verdict.WORKING;
                    }
                    if (session.getBoolean("direct") && trip.isWaitingOrClosed()) {
                        terminate(connection, session.getInt("pid"));
                    }
                }
            }
        }
        return Verdict.LOST;
    }

    /** The server would keep the session, and the locks of its transaction, for hours. */
    private static void terminate(Connection connection, int pid) throws SQLException {
        try (var terminate = connection.prepareStatement("select pg_terminate_backend(?)")) {
            terminate.setInt(1, pid);
            terminate.execute();
        }
    }
}
