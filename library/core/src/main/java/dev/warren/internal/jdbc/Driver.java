package dev.warren.internal.jdbc;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.core.QueryExecutorBase;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.LoggerFactory;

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

    /** The driver holds this lock during each round trip. It has no API that tells whether a connection is waiting. */
    private static final Optional<Field> LOCK = findLock();

    private Driver() {}

    private static Optional<Field> findLock() {
        try {
            Field lock = QueryExecutorBase.class.getDeclaredField("lock");
            lock.getType().asSubclass(ReentrantLock.class);
            lock.setAccessible(true);
            return Optional.of(lock);
        } catch (NoSuchFieldException | RuntimeException e) {
            LoggerFactory.getLogger(ConnectionWatchdog.class)
                    .warn(
                            "Half-open connections cannot be detected with this version of the PostgreSQL driver."
                                    + " Use version 42.7, or add socketTimeout to the JDBC URL. Cause: {}",
                            e.toString());
            return Optional.empty();
        }
    }

    /** Returns whether the connection is in a round trip. Never blocks. */
    static boolean isWaiting(PgConnection connection) {
        return lockOf(connection).filter(ReentrantLock::isLocked).isPresent();
    }

    /** A lock reveals only the name of its owner. */
    static boolean isWaitingOn(PgConnection connection, Thread thread) {
        return lockOf(connection)
                .filter(it -> it.toString().endsWith("[Locked by thread " + thread.getName() + "]"))
                .isPresent();
    }

    private static Optional<ReentrantLock> lockOf(PgConnection connection) {
        return LOCK.map(field -> {
            try {
                return (ReentrantLock) field.get(connection.getQueryExecutor());
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("Internal error: cannot read the accessible field " + field, e);
            }
        });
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
