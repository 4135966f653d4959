package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Lets a service start after a test has emptied all tables, including the history of migrations. The version is also kept
 * in the comment of the history table, which survives that.
 */
record EmptiedHistory(Schema schema) {

    private static final String COMMENTED = """
            select substring(obj_description(id, 'pg_class') from '^Version ([0-9]+)$') as version
            from (select to_regclass(/*warren.*/'messaging_schema_history') as id) as history
            where obj_description(id, 'pg_class') ~ '^Version [0-9]+$' and has_table_privilege(id, 'insert')""";

    private static final String BASELINE = """
            insert into /*warren.*/messaging_schema_history
                (installed_rank, version, description, type, script, installed_by, execution_time, success)
            values (1, ?, 'after truncation', 'BASELINE', 'after truncation', current_user, 0, true)""";

    private static final String ANY_ROW = "select from /*warren.*/messaging_schema_history limit 1";

    private static final String IS_OWNER = """
            select from pg_class
            where oid = /*warren.*/'messaging_schema_history'::regclass and pg_has_role(relowner, 'usage')""";

    /** Gives an empty history a baseline at the version of the tables. */
    int restore(Connection transaction) throws SQLException {
        var versions = Sql.select(transaction, schema.resolve(COMMENTED), row -> row.text("version"));
        boolean isEmptied = !versions.isEmpty()
                && Sql.select(transaction, schema.resolve(ANY_ROW), row -> true).isEmpty();
        return isEmptied ? Sql.update(transaction, schema.resolve(BASELINE), versions.getFirst()) : 0;
    }

    int remember(Connection transaction, int version) throws SQLException {
        String comment = "comment on table /*warren.*/messaging_schema_history is 'Version " + version + "'";
        return Sql.select(transaction, schema.resolve(IS_OWNER), row -> true).isEmpty()
                ? 0
                : Sql.update(transaction, schema.resolve(comment));
    }
}
