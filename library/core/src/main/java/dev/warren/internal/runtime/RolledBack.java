package dev.warren.internal.runtime;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs a check's statements in a transaction that is always rolled back. */
final class RolledBack {

    private RolledBack() {}

    static <T> T run(DataSource database, Sql.Work<T> work) throws SQLException {
        try (var borrowed = BorrowedConnection.forTransactions(database);
                var statement = borrowed.connection().createStatement()) {
            // The server stops too when a statement waits for a lock and the check has given up.
            statement.execute("set local lock_timeout = '10s'");
            return work.in(borrowed.connection());
        }
    }
}
