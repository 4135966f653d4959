package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Checks the place where Warren is about to create its tables. */
public final class SchemaCheck {
    /** Returns nothing if the configured schema has Warren's tables. */
    private static final String ELSEWHERE = """
            select nspname, quote_ident(nspname) as quoted from pg_class join pg_namespace s on s.oid = relnamespace
            where relname = 'warren_services' and to_regclass(/*warren.*/'messaging_schema_history') is null
                and has_schema_privilege(s.oid, 'usage') and has_table_privilege(pg_class.oid, 'select')
            order by nspname""";

    /** A table in a later schema of the search path is no clash: an application may put Warren's schema first on purpose. */
    private static final String CLASHES = """
            select relname as name from pg_class join pg_namespace on pg_namespace.oid = relnamespace
            where relname = any(?::text[]) and nspname = coalesce(?::text, current_schema())
                and to_regclass(/*warren.*/'messaging_schema_history') is null
            order by relname""";

    private SchemaCheck() {}

    /** @throws NameClashException if the application already has a table that Warren would create */
    static void requireFreeNames(Connection connection, Schema schema) throws SQLException {
        var names = new Sql.Values("text", Schema.TABLES.toArray());
        List<String> clashes =
                Sql.select(connection, schema.resolve(CLASHES), row -> row.text("name"), names, schema.name());
        if (!clashes.isEmpty()) {
            throw new NameClashException("the application already has tables named " + clashes);
        }
    }

    /** @throws NameClashException if new tables would leave the service's events, sagas and inbox behind */
    public static void requireNoOtherTables(Connection connection, Schema schema, String service) throws SQLException {
        Sql.Reader<Map.Entry<String, String>> names = row -> Map.entry(row.text("nspname"), row.text("quoted"));
        for (var other : Sql.select(connection, schema.resolve(ELSEWHERE), names)) {
            String registration = "from %s.warren_services where name = ".formatted(other.getValue());
            if (!Sql.select(connection, "select " + registration + "?", row -> true, service)
                    .isEmpty()) {
                String wanted = schema.name() == null ? "the default schema" : "the schema " + schema.name();
                throw new NameClashException(
                        "TABLES_IN_ANOTHER_SCHEMA", """
                        %1$s has its tables in the schema %2$s, so new ones in %3$s would lack its unsent events, \
                        sagas and inbox. Set messaging.schema=%2$s, or move the tables as the Javadoc of \
                        dev.warren.Tables shows. If they belong to another tenant or environment, use a separate \
                        database. To give them up, run: delete %4$s'%1$s'""".formatted(service, other.getKey(), wanted, registration));
            }
        }
    }
}
