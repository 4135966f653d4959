package dev.warren.conformance;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;

/** A connection pool that knows whether a thread has returned the connection that it borrowed last. Thread-safe. */
final class TrackingPool extends HikariDataSource {

    private static final ThreadLocal<Connection> BORROWED = new ThreadLocal<>();

    TrackingPool(String jdbcUrl) {
        setJdbcUrl(jdbcUrl);
        setMinimumIdle(1);
    }

    static boolean isUsedByCurrentThread() throws SQLException {
        Connection last = BORROWED.get();
        return last != null && !last.isClosed();
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        BORROWED.set(connection);
        return connection;
    }
}
