package dev.warren.messaging.database;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.sql.Connection;
import java.sql.SQLException;
import org.apiguardian.api.API;

/** Finds out whether the database accepts writes. An SQLSTATE alone does not tell an outage from one bad statement. */
@API(status = INTERNAL)
public final class Availability {

    /** PostgreSQL's {@code read_only_sql_transaction}. */
    private static final String READ_ONLY = "25006";

    private Availability() {}

    /**
     * Runs a write that changes nothing, in a new transaction.
     *
     * @throws SQLException with the cause if the database is unreachable or read-only
     */
    public static void require(Transactions transactions) throws SQLException {
        transactions.run(transaction -> {
            try {
                return Sql.update(transaction, "delete from inbox where false");
            } catch (SQLException e) {
                discardIfReadOnly(transaction, e);
                throw e;
            }
        });
    }

    /**
     * Closes the physical connection if the failure shows that it is read-only. After a fail-over a pool would keep
     * handing it out, because it still passes validation.
     */
    public static void discardIfReadOnly(Connection connection, Throwable failure) {
        if (Failures.sqlState(failure).filter(READ_ONLY::equals).isPresent()) {
            try {
                connection.abort(Runnable::run);
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
        }
    }
}
