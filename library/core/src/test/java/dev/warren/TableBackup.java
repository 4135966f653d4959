package dev.warren;

import dev.warren.messaging.database.Sql;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.postgresql.PGConnection;

/** The rows of all tables at one time, as a data-only dump has them. */
record TableBackup(Map<String, byte[]> tables) {

    private static final String TABLES = """
            select tablename from pg_tables where schemaname = 'public' and tablename <> 'messaging_schema_history'
            order by tablename = 'warren_saga_calls'""";

    static TableBackup of(DataSource database) throws SQLException, IOException {
        try (var connection = database.getConnection()) {
            connection.setAutoCommit(false);
            Sql.update(connection, "set transaction isolation level repeatable read");
            var tables = new LinkedHashMap<String, byte[]>();
            for (String table : Sql.select(connection, TABLES, row -> row.text("tablename"))) {
                var rows = new ByteArrayOutputStream();
                connection.unwrap(PGConnection.class).getCopyAPI().copyOut("copy %s to stdout".formatted(table), rows);
                tables.put(table, rows.toByteArray());
            }
            connection.commit();
            return new TableBackup(tables);
        }
    }

    /** Leaves the markers as they are, like a standby that has lost less than one interval. */
    TableBackup withoutMarkers() {
        var others = new LinkedHashMap<>(tables);
        others.remove("warren_markers");
        return new TableBackup(others);
    }

    void restore(DataSource database) throws SQLException, IOException {
        try (var connection = database.getConnection()) {
            connection.setAutoCommit(false);
            Sql.update(connection, "truncate " + String.join(", ", tables.keySet()));
            for (var table : tables.entrySet()) {
                connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyIn(
                                "copy %s from stdin".formatted(table.getKey()),
                                new ByteArrayInputStream(table.getValue()));
            }
            connection.commit();
        }
    }
}
