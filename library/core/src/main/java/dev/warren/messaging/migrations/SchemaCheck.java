package dev.warren.messaging.migrations;

import dev.warren.messaging.database.NameClashException;
import dev.warren.messaging.database.Schema;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the place where Warren is about to create its tables. */
final class SchemaCheck {
    private static final Logger log = LoggerFactory.getLogger(Migrations.class);

    private static final String ELSEWHERE = """
            select nspname from pg_class join pg_namespace on pg_namespace.oid = relnamespace
            where relname = 'messaging_schema_history' and to_regclass(/*warren.*/'messaging_schema_history') is null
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

    /**
     * Notices a changed {@code messaging.schema}, after which unsent events and waiting sagas would stay behind. Only
     * warns, because the other tables may belong to another service.
     */
    static void warnOfOtherTables(Connection connection, Schema schema) throws SQLException {
        List<String> others = Sql.select(connection, schema.resolve(ELSEWHERE), row -> row.text("nspname"));
        if (!others.isEmpty()) {
            log.warn(
                    "Warren creates new, empty tables in {}, but the database already has Warren's tables in {}. If those"
                            + " belong to this service, stop it and move them, or correct messaging.schema",
                    schema.name() == null ? "the default schema" : "the schema " + schema.name(),
                    others);
        }
    }
}
