package dev.warren;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * Which releases have run a service, according to the rows that they left. The history of migrations cannot show that,
 * because an administrator or another instance may have applied them before this start.
 */
enum ServiceOrigin {
    /** The service is new, or has run a release that records its instances. */
    CURRENT,
    /** It comes from data format 8 or earlier. */
    FORMAT_8,
    /** It comes from format 5 or earlier, unless another instance is still creating its tables. */
    UNREGISTERED;

    private static final int RANDOM_UUID = 4;

    /** No release reads or deletes the instances of the service '*'. The id stays the same if a service is renamed. */
    private static final String RECORD = """
            insert into /*warren.*/warren_instances (service, id, declared, seen_at, is_stopped, removed_before)
            select '*', id, '{FORMAT_8}', now(), true, now() from /*warren.*/warren_services where name = ?
            on conflict do nothing""";

    /** An instance whose service is not registered ran before that was renamed. */
    private static final String INSTANCES = """
            select service = '*' as is_format_8 from /*warren.*/warren_instances
            where case when service = '*' then id in (select id from /*warren.*/warren_services where name = ?)
                       else service not in (select name from /*warren.*/warren_services where name <> ?) end""";

    /** Changes nothing, and works on the tables of any format. */
    static ServiceOrigin read(Connection database, String service) throws SQLException {
        if (!hasTable(database, "warren_services")) {
            return hasTable(database, "messaging_schema_history") ? UNREGISTERED : CURRENT;
        }
        if (hasTable(database, "warren_instances")) {
            List<Boolean> rows = Sql.select(database, INSTANCES, row -> row.flag("is_format_8"), service, service);
            if (!rows.isEmpty()) {
                return rows.contains(true) ? FORMAT_8 : CURRENT;
            }
        }
        if (registered(database, service).stream().anyMatch(id -> id.version() == RANDOM_UUID)) {
            return FORMAT_8;
        }
        // Only tables that are older than the registrations keep this row after their migrations.
        return registered(database, "*").isEmpty() ? CURRENT : UNREGISTERED;
    }

    /** Must be committed before the first instance is recorded, which would make the service {@link #CURRENT}. */
    static void recordFormat8(Connection transaction, String service) throws SQLException {
        Sql.update(transaction, RECORD, service);
    }

    private static List<UUID> registered(Connection database, String name) throws SQLException {
        return Sql.select(
                database, "select id from /*warren.*/warren_services where name = ?", row -> row.id("id"), name);
    }

    private static boolean hasTable(Connection database, String table) throws SQLException {
        String select = "select where to_regclass(/*warren.*/'%s') is not null".formatted(table);
        return !Sql.select(database, select, row -> true).isEmpty();
    }
}
