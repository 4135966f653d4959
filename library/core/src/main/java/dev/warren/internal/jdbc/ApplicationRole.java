package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * What the role of {@code datasources.default} may do in its schema: read and write every table, and no more.
 *
 * @param mayDefine whether it could make a table, or change one
 * @param withheld the tables that it may not read and write, separated by commas; null if there are none
 */
record ApplicationRole(
        String name, boolean mayDefine, @Nullable String withheld) {

    // Tables of others, such as somebody's copy, are none of its business; nor is it Flyway's books.
    private static final String SQL = """
            select current_user as name,
                   has_schema_privilege(current_schema(), 'create')
                       or coalesce(bool_or(pg_has_role(relowner, 'member')), false) as may_define,
                   string_agg(relname, ', ' order by relname) filter (where (? or relname = any(?) and oid = to_regclass(/*warren.*/'' || quote_ident(relname))) and not (
                       has_table_privilege(oid, 'select') and has_table_privilege(oid, 'insert')
                       and has_table_privilege(oid, 'update') and has_table_privilege(oid, 'delete'))) as withheld
            from pg_class
            where relkind in ('r', 'p') and relnamespace in (
                current_schema()::regnamespace, (select relnamespace from pg_class where oid = to_regclass(/*warren.*/'inbox')))
              and relowner = (select relowner from pg_class where oid = to_regclass(/*warren.*/'inbox'))
              and relname not like '%\\_schema\\_history'""";

    /** @param migratesApplication whether Warren also creates the application's tables, and so answers for them */
    static ApplicationRole of(Connection connection, boolean migratesApplication) throws SQLException {
        return Sql.select(
                        connection,
                        SQL,
                        row -> new ApplicationRole(
                                row.text("name"),
                                row.flag("may_define"),
                                row.columns().getString("withheld")),
                        migratesApplication,
                        new Sql.Values("text", Schema.TABLES.toArray()))
                .getFirst();
    }

    /** @throws MigrationsRefused {@code TABLES_WITHHELD}, {@code MORE_THAN_DML} */
    void check(boolean byOwnerOnly) {
        if (withheld != null) {
            // Found now, before every message that needs one of them becomes a dead letter.
            throw new MigrationsRefused(("TABLES_WITHHELD: role %s needs the SELECT, INSERT, UPDATE and DELETE"
                                    + " privileges on every table but lacks some on %s;")
                            .formatted(name, withheld)
                    + " grant them as the owner of the tables");
        }
        if (byOwnerOnly && mayDefine) {
            throw new MigrationsRefused("MORE_THAN_DML: the data source of a secured service"
                    + " must use a role that cannot create or own tables,"
                    + (" but role %s can. Transfer the schema and its tables to another role, set"
                                    + " messaging.migrations.username to that role, and revoke CREATE on the schema")
                            .formatted(name));
        }
    }
}
