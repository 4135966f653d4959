package dev.warren.internal.check;

import dev.warren.internal.jdbc.BorrowedConnection;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs a check's statements in a transaction that is always rolled back. */
final class ReadOnly {

    private ReadOnly() {}

    static <T> T run(DataSource database, Sql.Work<T> work) throws SQLException {
        try (var borrowed = BorrowedConnection.forTransactions(database)) {
            // The server stops too when a statement waits for a lock and the check has given up.
            Sql.update(borrowed.connection(), "set local lock_timeout = '10s'");
            return work.in(borrowed.connection());
        }
    }
}
