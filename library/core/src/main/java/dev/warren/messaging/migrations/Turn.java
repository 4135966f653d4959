package dev.warren.messaging.migrations;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Of several processes that want to migrate one database, one does. Flyway has a lock for that, too, but how often it tries to get it holds
 * for the whole JVM, and is changed by whatever else uses Flyway there.
 */
final class Turn {

    private static final Logger log = LoggerFactory.getLogger(Turn.class);

    /** Among the advisory locks of a database: "warren" in ASCII. */
    private static final long LOCK = 0x77617272656eL;

    private final Connection connection;

    private Turn(Connection connection) {
        this.connection = connection;
    }

    /** Blocks until no other process has it. It tries again and again: whoever waits inside of a statement for long holds up new indexes. */
    static Turn await(DataSource database) throws SQLException {
        var connection = database.getConnection();
        try {
            while (!isTrue(connection, "select pg_try_advisory_lock(%s)")) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new SQLException("interrupted while another process migrates");
                }
                isTrue(connection, "select pg_sleep(0.1) is null");
            }
            return new Turn(connection);
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** The connection may live on in its pool, and the lock with it. */
    void end() {
        try (connection) {
            isTrue(connection, "select pg_advisory_unlock(%s)");
        } catch (SQLException e) {
            log.info("the connection that held the turn to migrate was lost, and the turn with it: {}", e.getMessage());
        }
    }

    private static boolean isTrue(Connection connection, String question) throws SQLException {
        try (var statement = connection.createStatement();
                var answer = statement.executeQuery(question.formatted(LOCK))) {
            return answer.next() && answer.getBoolean(1);
        }
    }
}
