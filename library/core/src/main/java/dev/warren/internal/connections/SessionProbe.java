package dev.warren.internal.connections;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the server whether it is working on requests that have had no response. */
final class SessionProbe {
    private static final Logger log = LoggerFactory.getLogger(ConnectionWatchdog.class);

    /** Concurrent tries in each round. The pool's idle connections may be half open too, and each try discards one. */
    private static final List<Integer> TRIES = List.of(1, 4, 16);

    private static final int ROUND_SECONDS = 3;

    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final Pattern CREDENTIALS = Pattern.compile("(?<=[?&])(user|password)=[^&]*");

    /**
     * The sessions that a request can belong to. Behind a pooler the process id is unknown, so every old transaction of
     * the request's user is one, or of any user if that one was dropped or renamed.
     *
     * <p>Without the privileges of a session's user, only its ids, its snapshot and its locks are visible. With {@code
     * track_activities} off, its state is {@code disabled} and only its wait event is current. Either way it can look
     * idle between two statements of a busy client, because the time of its last statement is unknown.
     */
    private static final String SESSIONS = """
            select pid, direct, state is null as restricted,
                case when state is null then case
                        when exists (select from pg_locks where pg_locks.pid = activity.pid and not granted) then 'WORKING'
                        when backend_xmin is null then 'LOOKS_IDLE' else 'HIDDEN' end
                    when state = 'disabled' then case
                        when wait_event in ('ClientRead', client_wait) then 'LOOKS_IDLE' else 'WORKING' end
                    when state_change < clock_timestamp() - interval '5 seconds'
                        and (state like 'idle%' or wait_event in ('ClientRead', client_wait)) then 'STOPPED'
                    else 'WORKING' end as observed
            from pg_stat_activity as activity,
                (select pg_backend_pid() = ? as direct, ?::text as client_wait, ?::name as login) as request
            where datname = current_database() and usesysid is not null and pid <> pg_backend_pid()
                and case when direct
                    then pid = ? and coalesce(backend_start < clock_timestamp() - ? * interval '1 millisecond', true)
                    else (usename in (session_user, login) or login not in (select rolname from pg_roles))
                        and case when state is null or state = 'disabled' then pid in (select pid from pg_locks)
                            else xact_start < clock_timestamp() - interval '10 seconds' end end""";

    enum Verdict {
        WORKING,
        LOST,
        /** The session exists, but the server does not reveal whether it is working. */
        HIDDEN,
        /** The server could not be asked. */
        UNKNOWN
    }

    private enum State {
        WORKING,
        STOPPED,
        LOOKS_IDLE,
        HIDDEN
    }

    /**
     * @param isDirect whether it has the request's process id
     * @param isRestricted whether the current role may not see its state, nor whether it began before the request
     */
    private record Session(int pid, State state, boolean isDirect, boolean isRestricted) {}

    private SessionProbe() {}

    /** Blocks for up to ten seconds. Has no entry for a request about which nothing could be found out. */
    static Map<StalledRequest, Verdict> ask(ConnectionWatchdog.Source source, List<StalledRequest> trips) {
        var verdicts = new ConcurrentHashMap<StalledRequest, Verdict>();
        Callable<Boolean> oneTry = () -> {
            try {
                source.withConnection(connection -> ask(connection, trips, verdicts));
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

    private static void ask(Connection connection, List<StalledRequest> trips, Map<StalledRequest, Verdict> verdicts)
            throws SQLException {
        if (connection.getAutoCommit()) {
            Driver.inTransaction(connection, () -> {
                ask(connection, trips, verdicts);
                return null;
            });
            return;
        }
        var own = connection.unwrap(PgConnection.class);
        boolean isStandby = "on".equals(own.getParameterStatus("in_hot_standby"));
        var found = new HashMap<StalledRequest, Verdict>();
        for (StalledRequest trip : trips) {
            // A data source may route to several servers, whose sessions this one does not know.
            boolean isSameServer = !isStandby && server(own).equals(server(trip.driver));
            found.put(trip, isSameServer ? ask(connection, own.getBackendPID(), trip) : Verdict.UNKNOWN);
        }
        verdicts.putAll(found);
    }

    private static String server(PgConnection connection) throws SQLException {
        return CREDENTIALS.matcher(connection.getURL()).replaceAll("");
    }

    private static Verdict ask(Connection transaction, int ownPid, StalledRequest trip) throws SQLException {
        List<Session> sessions = sessions(transaction, ownPid, trip);
        if (sessions.stream().anyMatch(Session::isRestricted)) {
            sessions = LoginRole.run(transaction, () -> sessions(transaction, ownPid, trip));
        }
        if (sessions.stream().anyMatch(it -> it.state() == State.WORKING || trip.isUploading())) {
            return Verdict.WORKING;
        }
        boolean needsProof = !trip.mayCloseWithoutProof();
        if (sessions.stream()
                .anyMatch(it -> it.state() == State.HIDDEN || (it.state() == State.LOOKS_IDLE && needsProof))) {
            return Verdict.HIDDEN;
        }
        for (Session session : sessions) {
            // The server would keep the session, and the locks of its transaction, for hours.
            if (session.isDirect()
                    && trip.isWaitingOrClosed()
                    && (session.isRestricted() || !terminate(transaction, session.pid()))) {
                trip.reportRemainingSession(session.pid());
            }
        }
        return Verdict.LOST;
    }

    private static List<Session> sessions(Connection connection, int ownPid, StalledRequest trip) throws SQLException {
        try (var query = connection.prepareStatement(SESSIONS)) {
            query.setInt(1, ownPid);
            // Only the application's results can be so large that sending them takes this long.
            query.setString(2, trip.isRepeatable ? "ClientWrite" : "ClientRead");
            query.setString(3, trip.role());
            query.setInt(4, trip.driver.getBackendPID());
            query.setLong(5, trip.age().toMillis());
            var sessions = new ArrayList<Session>();
            try (var row = query.executeQuery()) {
                while (row.next()) {
                    sessions.add(new Session(
                            row.getInt("pid"),
                            State.valueOf(row.getString("observed")),
                            row.getBoolean("direct"),
                            row.getBoolean("restricted")));
                }
            }
            return sessions;
        }
    }

    /** Returns false if neither the current role nor the one that logged in may end the session. */
    private static boolean terminate(Connection transaction, int pid) throws SQLException {
        return LoginRole.inSavepoint(transaction, () -> tryToTerminate(transaction, pid))
                || LoginRole.run(transaction, () -> tryToTerminate(transaction, pid));
    }

    private static boolean tryToTerminate(Connection connection, int pid) throws SQLException {
        try (var terminate = connection.prepareStatement("select pg_terminate_backend(?)")) {
            terminate.setInt(1, pid);
            terminate.execute();
            return true;
        } catch (SQLException e) {
            if (!INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            return false;
        }
    }
}
