package dev.warren.internal.connections;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.jdbc.PgConnection;

/** Works with the driver's connection, below any pool. */
public final class Driver {

    /** A connection answers {@code isWrapperFor} with true for this type if it must see each transaction begin. */
    public interface PreparesTransactions {}

    /** Statements that run on a connection. */
    public interface Statements {
        @Nullable
        Object run() throws SQLException;
    }

    static final DriverInternals INTERNALS = new DriverInternals("lock", "org.postgresql.core.PGStream");

    private Driver() {}

    /** Returns whether the connection is known to be in a round trip. Never blocks. */
    static boolean isWaiting(PgConnection connection) {
        return INTERNALS.waitingThread(connection) != null;
    }

    static boolean isWaitingOn(PgConnection connection, Thread thread) {
        return thread.equals(INTERNALS.waitingThread(connection));
    }

    /** Like {@link Connection#abort}, which older drivers refuse on Java 24 and newer. */
    static void abort(Connection connection) throws SQLException {
        try {
            connection.abort(Runnable::run);
        } catch (SecurityException e) {
            PgConnection physical = physical(connection);
            if (physical == null) {
                throw e;
            }
            physical.getQueryExecutor().abort();
        }
    }

    /** With {@code autosave}, the driver surrounds each statement with a savepoint, which a commit in between would destroy. */
    static boolean sendsStatementsUnchanged(Connection connection) throws SQLException {
        return connection.isWrapperFor(PGConnection.class)
                && connection.unwrap(PGConnection.class).getAutosave() == AutoSave.NEVER
                && !connection.isWrapperFor(PreparesTransactions.class);
    }

    /** Returns whether at most HikariCP wraps the connection. Other wrappers may execute additional statements. */
    static boolean isDirect(Connection connection) throws SQLException {
        boolean isHikari = connection.getClass().getName().equals("com.zaxxer.hikari.pool.HikariProxyConnection");
        return (isHikari ? connection.unwrap(Connection.class) : connection) instanceof PgConnection;
    }

    /** Executes statements of which the first is {@code begin}, and keeps the driver from sending its own. */
    public static void executeWithOwnBegin(PreparedStatement statements) throws SQLException {
        var driver = statements.getConnection().unwrap(PgConnection.class);
        driver.setAutoCommit(true);
        try {
            statements.execute();
        } finally {
            if (!driver.isClosed()) {
                driver.setAutoCommit(false);
            }
        }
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

    /** Returns the driver's own connection, or null if the connection is a fake or belongs to another driver. */
    static @Nullable PgConnection physical(Connection connection) throws SQLException {
        Object unwrapped = connection.isWrapperFor(PgConnection.class) ? connection.unwrap(PgConnection.class) : null;
        return unwrapped instanceof PgConnection driver ? driver : null;
    }
}
