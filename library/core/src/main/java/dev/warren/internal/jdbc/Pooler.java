package dev.warren.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.PGConnection;

/** Detects a pooler such as PgBouncer, behind which each transaction may run in another session of the server. */
public final class Pooler {

    private Pooler() {}

    /**
     * Returns false only if the connection is known to have a session of its own. At login a pooler reports a made-up
     * process id, because it has to route cancel requests itself. Its mode cannot be seen. Runs one query.
     */
    public static boolean mayServe(Connection connection) throws SQLException {
        if (!connection.isWrapperFor(PGConnection.class)) {
            return true;
        }
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select pg_backend_pid()")) {
            row.next();
            return row.getInt(1) != connection.unwrap(PGConnection.class).getBackendPID();
        }
    }
}
