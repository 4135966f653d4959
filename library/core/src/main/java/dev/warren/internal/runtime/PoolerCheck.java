package dev.warren.internal.runtime;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.PoolSize;
import dev.warren.internal.jdbc.Schema;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/**
 * Finds a pooler that breaks the driver's named statements. It does so if it passes their names on unchanged and also
 * changes sessions between transactions. Neither session mode nor PgBouncer's {@code max_prepared_statements} does both.
 */
final class PoolerCheck {
    private static final String SUBJECT = "the pooler's support for prepared statements";
    private static final String NAME_TAKEN = "42P05";
    private static final int TRIES = 5;

    private PoolerCheck() {}

    static void run(DataSource database, Findings findings) throws SQLException {
        try (var borrowed = BorrowedConnection.forTransactions(database)) {
            Connection connection = borrowed.connection();
            if (!connection.isWrapperFor(PGConnection.class)) {
                findings.notChecked(SUBJECT, "the data source does not reveal the driver's connection");
                return;
            }
            if (connection.unwrap(PGConnection.class).getPrepareThreshold() == 0 || !passesNamesOn(connection)) {
                return;
            }
            if (PoolSize.of(Schema.unwrap(database)).connections() < 2) {
                findings.notChecked(SUBJECT, "the check needs two connections");
            } else if (changesSessions(connection, database)) {
                report(findings);
            }
        } catch (SQLException e) {
            if (!Failures.sqlState(e).equals(Optional.of(NAME_TAKEN))) {
                throw e;
            }
            report(findings);
        }
    }

    private static void report(Findings findings) {
        findings.add(
                "TRANSACTION_POOLER",
                "a pooler in transaction mode does not support the driver's named statements, so statements will fail."
                        + " Add prepareThreshold=0 to the JDBC URL, or set PgBouncer's max_prepared_statements");
    }

    /** The statement looks for itself. It is removed in the same transaction, because other clients share the session. */
    private static boolean passesNamesOn(Connection transaction) throws SQLException {
        String sql = "select name from pg_prepared_statements where statement like '%" + UUID.randomUUID() + "%'";
        String name;
        try (var statement = transaction.prepareStatement(sql)) {
            statement.setPoolable(false);
            statement.unwrap(PGStatement.class).setPrepareThreshold(1);
            try (var row = statement.executeQuery()) {
                name = row.next() ? row.getString(1) : "";
            }
        }
        boolean isDrivers = name.matches("S_[0-9]+");
        if (isDrivers) {
            Sql.update(transaction, "deallocate \"" + name + "\"");
        }
        return isDrivers;
    }

    private static boolean changesSessions(Connection first, DataSource database) throws SQLException {
        int session = session(first);
        try (var second = BorrowedConnection.forTransactions(database)) {
            for (int i = 0; i < TRIES; i++) {
                if (session(second.connection()) == session || session(first) != session) {
                    return true;
                }
            }
        }
        return false;
    }

    private static int session(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select pg_backend_pid()")) {
            row.next();
            int pid = row.getInt(1);
            connection.rollback();
            return pid;
        }
    }
}
