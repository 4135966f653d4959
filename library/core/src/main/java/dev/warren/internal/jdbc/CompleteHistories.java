package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the histories of Warren's migrations that Flyway has found valid and complete in this JVM. The scripts are
 * the same for as long as it runs, so Flyway would find the same for an equal history in any database. An application's
 * tests start many services, and Flyway is the most costly part of each start. Thread-safe.
 */
final class CompleteHistories {

    /** Flyway does not look at the later schemas of the search path. */
    private static final String IS_READABLE = """
            select from pg_class join pg_namespace s on s.oid = relnamespace
            where relname = 'messaging_schema_history' and nspname = coalesce(?::text, current_schema())
                and has_schema_privilege(s.oid, 'usage') and has_table_privilege(pg_class.oid, 'select')""";

    /** Every column that Flyway validates. */
    private static final String ROWS = """
            select (version, description, type, script, checksum, success)::text as migration
            from /*warren.*/messaging_schema_history order by installed_rank""";

    private static final Set<List<String>> KNOWN = ConcurrentHashMap.newKeySet();

    private CompleteHistories() {}

    /** Call it under the {@link MigrationLock}, after Flyway has had nothing to apply. */
    static boolean add(Connection connection, Schema schema) throws SQLException {
        List<String> history = read(connection, schema);
        return !history.isEmpty() && KNOWN.add(history);
    }

    static boolean contains(Connection connection, Schema schema) throws SQLException {
        return !KNOWN.isEmpty() && KNOWN.contains(read(connection, schema));
    }

    private static List<String> read(Connection connection, Schema schema) throws SQLException {
        return Sql.select(connection, IS_READABLE, _ -> true, schema.name()).isEmpty()
                ? List.of()
                : Sql.select(connection, schema.resolve(ROWS), row -> row.text("migration"));
    }
}
