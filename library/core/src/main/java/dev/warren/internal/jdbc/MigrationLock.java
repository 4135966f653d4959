package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Of several processes that want to migrate one database, one does. Flyway has a lock for that, too, but how often it tries to get it holds
 * for the whole JVM, and is changed by whatever else uses Flyway there.
 *
 * <p>The lock belongs to a transaction that stays open, so that a pooler in transaction mode keeps it in one session.
 */
final class MigrationLock {

    private static final Logger log = LoggerFactory.getLogger(MigrationLock.class);

    /** Among the advisory locks of a database: "warren" in ASCII. */
    private static final long LOCK = 0x77617272656eL;

    private final Connection connection;

    private MigrationLock(Connection connection) {
        this.connection = connection;
    }

    /** Blocks until no other process has the lock. It polls, because a long wait in a statement delays new indexes. */
    static MigrationLock await(DataSource database) throws SQLException {
        var connection = database.getConnection();
        try {
            connection.setAutoCommit(false);
            while (!tryToLock(connection)) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new SQLException("Interrupted while waiting for another instance to finish its migrations");
                }
                Sql.select(connection, "select pg_sleep(0.1)", row -> true);
                connection.rollback();
            }
            // The last query keeps its snapshot until another statement replaces it, and "create index concurrently"
            // waits for every older snapshot. SET takes none.
            Sql.update(connection, "set local idle_in_transaction_session_timeout = 0");
            return new MigrationLock(connection);
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static boolean tryToLock(Connection transaction) throws SQLException {
        // A stricter level would keep a snapshot until the end.
        Sql.update(transaction, "set transaction isolation level read committed");
        MigrationSessions.liftTimeoutsInTransaction(transaction);
        return !Sql.select(transaction, "select where pg_try_advisory_xact_lock(?)", row -> true, LOCK)
                .isEmpty();
    }

    void end() {
        try (connection) {
            connection.rollback();
        } catch (SQLException e) {
            log.info(
                    "The connection that held the migration lock was lost, which released the lock: {}",
                    e.getMessage());
        }
    }
}
