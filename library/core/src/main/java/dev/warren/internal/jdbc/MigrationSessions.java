package dev.warren.internal.jdbc;

import dev.warren.internal.connections.Forwarding;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares connections for migrations, and leaves no state in their sessions. A session of its own has its time-outs
 * lifted until the connection is closed. Behind a pooler the session belongs to other clients too, so time-outs are
 * lifted only {@linkplain #liftTimeoutsInTransaction within transactions}.
 *
 * <p>The driver's property {@code queryTimeout} is not lifted, so it also limits each statement of a migration.
 */
final class MigrationSessions {

    private static final Logger log = LoggerFactory.getLogger(MigrationSessions.class);

    /** The {@code application_name} of migrations in {@code pg_stat_activity}. */
    static final String NAME = "warren-migrations";

    // Only the settings that this version of the server has. A client that has vanished is detected within half a
    // minute, because it may hold the lock that others wait for.
    private static final String LIFT = """
            select name, setting, set_config(name, wanted, ?)
            from pg_settings join (values
                ('application_name', '%s'),
                ('statement_timeout', '0'),
                ('transaction_timeout', '0'),
                ('lock_timeout', '0'),
                ('idle_in_transaction_session_timeout', '0'),
                ('idle_session_timeout', '0'),
                ('tcp_keepalives_idle', '10'),
                ('tcp_keepalives_interval', '5'),
                ('tcp_keepalives_count', '3'),
                ('tcp_user_timeout', '30000')) as ours (name, wanted) using (name)""".formatted(NAME);

    private static final String RESTORE =
            "select set_config(name, setting, false) from unnest(?::text[], ?::text[]) as saved (name, setting)";

    // Flyway has no option that turns these statements off. MigrationLock replaces its lock, and it sets the role and
    // the schema to those that the connection has already. Its transactional lock would block "create index
    // concurrently" forever.
    private static final Pattern LOCK_OR_ROLE =
            Pattern.compile("SELECT pg_(try_advisory_lock|advisory_unlock)\\(-?\\d+\\)|SET ROLE .*");
    private static final String SEARCH_PATH = "SELECT set_config('search_path', ?, false)";

    private static final Sql.Reader<Map.Entry<String, String>> SETTING =
            row -> Map.entry(row.text("name"), row.text("setting"));

    private MigrationSessions() {}

    /** Returns a data source whose connections are prepared for migrations and are in auto-commit mode. */
    static DataSource of(DataSource source) {
        return Forwarding.to(source, DataSource.class, call -> {
            Object result = call.proceed();
            return result instanceof Connection connection ? prepare(connection) : result;
        });
    }

    static void liftTimeoutsInTransaction(Connection transaction) throws SQLException {
        // These two come first because the query below is slow enough to exceed a short limit on a busy machine.
        Sql.update(transaction, "set local statement_timeout = 0; set local idle_in_transaction_session_timeout = 0");
        Sql.select(transaction, LIFT, row -> true, true);
    }

    private static Connection prepare(Connection connection) throws SQLException {
        try {
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            int networkTimeout = replaceNetworkTimeout(connection, 0);
            boolean pooled = Pooler.mayServe(connection);
            var settings = new ArrayList<Map.Entry<String, String>>();
            if (!pooled) {
                settings.addAll(Sql.select(connection, LIFT, SETTING, false));
                // Flyway ends with SET ROLE.
                settings.addAll(
                        Sql.select(connection, "select 'role' as name, current_setting('role') as setting", SETTING));
            }
            var before = new Before(autoCommit, networkTimeout, settings);
            return Forwarding.to(connection, Connection.class, call -> {
                if (call.name().equals("close")) {
                    before.restore(connection);
                } else if (pooled && call.name().equals("prepareStatement")) {
                    call.arguments()[0] = withoutSessionState((String) call.arguments()[0]);
                }
                return call.proceed();
            });
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    private static String withoutSessionState(String sql) {
        if (sql.equals(SEARCH_PATH)) {
            return "select ?::text";
        }
        return LOCK_OR_ROLE.matcher(sql).matches() ? "select true as pg_try_advisory_lock" : sql;
    }

    /** Returns the previous value in milliseconds. */
    private static int replaceNetworkTimeout(Connection connection, int millis) throws SQLException {
        try {
            int previous = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, millis);
            return previous;
        } catch (SQLFeatureNotSupportedException e) {
            return 0;
        }
    }

    /** The state in which a connection has to go back to the application's pool. */
    private record Before(boolean autoCommit, int networkTimeout, List<Map.Entry<String, String>> settings) {

        void restore(Connection connection) throws SQLException {
            if (connection.isClosed()) {
                return;
            }
            try {
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                    connection.setAutoCommit(true);
                }
                replaceNetworkTimeout(connection, networkTimeout);
                Sql.select(
                        connection,
                        RESTORE,
                        row -> true,
                        Sql.array("text", settings, Map.Entry::getKey),
                        Sql.array("text", settings, Map.Entry::getValue));
                if (isReadOnly(connection)) {
                    // It may be from before a fail-over, and would fail the next attempt too.
                    connection.abort(Runnable::run);
                } else {
                    connection.setAutoCommit(autoCommit);
                }
            } catch (SQLException e) {
                log.debug("A connection used for migrations could not be reset and is discarded: {}", e.getMessage());
                connection.abort(Runnable::run);
            }
        }

        private static boolean isReadOnly(Connection connection) throws SQLException {
            return Sql.select(connection, "show transaction_read_only", row -> row.flag("transaction_read_only"))
                    .getFirst();
        }
    }
}
