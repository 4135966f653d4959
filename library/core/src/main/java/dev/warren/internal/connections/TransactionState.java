package dev.warren.internal.connections;

import static org.postgresql.core.TransactionState.FAILED;

import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.core.BaseConnection;

/**
 * Detects a transaction that PostgreSQL has aborted. After a failed statement the server answers {@code COMMIT} with a
 * rollback, and the JDBC driver reports that as success.
 */
public final class TransactionState {

    /** PostgreSQL's {@code in_failed_sql_transaction}. */
    public static final String ABORTED = "25P02";

    private TransactionState() {}

    /**
     * Call this last before a commit. It needs no round trip unless a wrapper hides the driver's connection.
     *
     * @throws SQLException with SQLSTATE 25P02 if a commit would roll back
     */
    public static void requireNotAborted(Connection transaction) throws SQLException {
        if (!transaction.isWrapperFor(BaseConnection.class)) {
            try (var probe = transaction.createStatement()) {
                probe.execute("select 1");
            }
        } else if (transaction.unwrap(BaseConnection.class).getTransactionState() == FAILED) {
            throw new SQLException(
                    "The transaction was aborted by an SQL error that was caught and not rethrown."
                            + " Rethrow the exception, roll back to a savepoint, or use ON CONFLICT",
                    ABORTED);
        }
    }
}
