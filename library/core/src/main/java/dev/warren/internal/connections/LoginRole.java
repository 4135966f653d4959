package dev.warren.internal.connections;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * PostgreSQL shows a session's state to, and lets it be ended by, those who have the privileges of the role that logged
 * in. After {@code SET ROLE}, a connection may lack them even for its own session.
 */
public final class LoginRole {

    /** Statements that change no data. */
    public interface Query<T> {
        T run() throws SQLException;
    }

    private LoginRole() {}

    /** Runs the query as the role that logged in. The transaction keeps its role, and survives a failure. */
    public static <T> T run(Connection transaction, Query<T> query) throws SQLException {
        return inSavepoint(transaction, () -> {
            try (var statement = transaction.createStatement()) {
                statement.execute("set local role none");
            }
            return query.run();
        });
    }

    static <T> T inSavepoint(Connection transaction, Query<T> query) throws SQLException {
        // A transaction manager may forbid the JDBC methods for savepoints.
        try (var statement = transaction.createStatement()) {
            statement.execute("savepoint warren_role");
            try {
                return query.run();
            } finally {
                statement.execute("rollback to savepoint warren_role");
            }
        }
    }
}
