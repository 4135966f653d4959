package dev.warren.internal.jdbc;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.sql.Connection;
import java.sql.SQLException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;

/** Works with the driver's connection, below any pool. */
@API(status = INTERNAL)
public final class Driver {

    /** A connection answers {@code isWrapperFor} with true for this type if it must see each transaction begin. */
    public interface PreparesTransactions {}

    /** Statements that run on a connection. */
    public interface Statements {
        @Nullable
        Object run() throws SQLException;
    }

    private Driver() {}

    /** With {@code autosave}, the driver surrounds each statement with a savepoint, which a commit in between would destroy. */
    static boolean sendsStatementsUnchanged(Connection connection) throws SQLException {
        return connection.isWrapperFor(PGConnection.class)
                && connection.unwrap(PGConnection.class).getAutosave() == AutoSave.NEVER
                && !connection.isWrapperFor(PreparesTransactions.class);
    }

    /** Runs statements in one transaction on a connection in auto-commit mode, and leaves it in that mode. */
    public static @Nullable Object inTransaction(Connection connection, Statements statements) throws SQLException {
        connection.setAutoCommit(false);
        try {
            Object result = statements.run();
            connection.commit();
            connection.setAutoCommit(true);
            return result;
        } catch (Throwable e) {
            try {
                connection.rollback();
                connection.setAutoCommit(true);
            } catch (SQLException lost) {
                e.addSuppressed(lost);
            }
            throw e;
        }
    }
}
