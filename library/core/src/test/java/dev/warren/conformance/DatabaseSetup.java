package dev.warren.conformance;

import dev.warren.Tables;
import dev.warren.conformance.Combination.Database;
import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import java.lang.reflect.Method;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The database of one combination, as its administrator has set it up. */
final class DatabaseSetup implements AutoCloseable {

    private static final String TABLES = """
            create table expected (id uuid, effect text, round text);
            create table effects (
                id uuid, effect text, account uuid, number int, position bigint generated always as identity)""";

    /** The owner's connection, which no fault affects. */
    final Connection direct;

    final Network network;
    final String applicationUrl;

    /** The owner's URL without the {@link #network}, whose copying is wasted in a run without faults. */
    final String directUrl;

    private final @Nullable LocalPgBouncer pgBouncer;

    DatabaseSetup(Combination combination) throws Exception {
        var database = TestDatabase.fresh();
        Database kind = combination.database();
        pgBouncer = kind == Database.PGBOUNCER ? LocalPgBouncer.inFrontOf(database) : null;
        direct = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
        Sql.update(direct, """
                create schema if not exists %1$s;
                set search_path = %1$s;
                grant usage on schema %1$s to %2$s;
                alter default privileges grant select, insert, update, delete on tables to %2$s;
                alter default privileges grant usage, select on sequences to %2$s;
                """.formatted(combination.schema(), database.user()) + TABLES);
        for (String setting : settings(kind)) {
            Sql.update(direct, "alter database %s %s".formatted(database.name(), setting));
        }
        if (kind == Database.NO_DDL_RIGHTS) {
            Sql.update(direct, tablesOfWarren());
        }
        int serverPort =
                URI.create(database.jdbcUrl().substring("jdbc:".length())).getPort();
        directUrl = "jdbc:postgresql://127.0.0.1:%s/%s?user=%s&password=%s&ApplicationName=shop"
                .formatted(serverPort, database.name(), database.owner(), database.password());
        network = new Network("127.0.0.1", pgBouncer == null ? serverPort : pgBouncer.port());
        applicationUrl = "jdbc:postgresql://127.0.0.1:%s/%s?user=%s&password=%s&ApplicationName=shop%s%s%s"
                .formatted(
                        network.port(),
                        database.name(),
                        kind == Database.NO_DDL_RIGHTS ? database.user() : database.owner(),
                        database.password(),
                        combination.driver().parameters,
                        combination.pool().connectsInBackground() ? "&loginTimeout=15" : "",
                        // The second makes the driver send its application name at login, where PgBouncer sees it.
                        pgBouncer == null ? "" : "&prepareThreshold=0&assumeMinServerVersion=10");
    }

    private static List<String> settings(Database kind) {
        return switch (kind) {
            case PLAIN_DATABASE, PGBOUNCER, NO_DDL_RIGHTS -> List.of();
            case REPEATABLE_READ -> List.of("set default_transaction_isolation = 'repeatable read'");
            case SERIALIZABLE -> List.of("set default_transaction_isolation = 'serializable'");
            // The direct connection counts too.
            case CONNECTION_LIMIT -> List.of("connection limit " + (Pool.SIZE / 2 + 1));
            case IDLE_TIMEOUTS ->
                List.of("set idle_session_timeout = '3s'", "set idle_in_transaction_session_timeout = '20s'");
        };
    }

    /** What {@code Tables.main} prints. */
    static String tablesOfWarren() throws ReflectiveOperationException {
        Method script = Tables.class.getDeclaredMethod("script", String.class);
        script.setAccessible(true);
        return (String) script.invoke(null, "0");
    }

    /** Returns the only column of each row as text. */
    List<String> select(String sql, Object... values) throws SQLException {
        return Sql.select(
                direct, "select it::text from (%s) as result (it)".formatted(sql), row -> row.text("it"), values);
    }

    @Override
    public void close() throws SQLException {
        network.close();
        if (pgBouncer != null) {
            pgBouncer.close();
        }
        direct.close();
    }
}
