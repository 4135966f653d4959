package dev.warren.edge;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.util.DriverDataSource;
import dev.warren.internal.jdbc.Pooler;
import dev.warren.internal.jdbc.Timeouts;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * Opens the connections of a service's pool as HikariCP would, and gives them time-outs in a way that also works behind
 * a pooler in transaction mode. The driver properties {@code options} and {@code prepareThreshold} override it.
 */
final class ServiceConnections implements DataSource {

    /** No statement may block the writing thread forever. Migrations lift these limits. */
    private static final Timeouts TIMEOUTS =
            new Timeouts(Duration.ofSeconds(30), Duration.ofSeconds(10), Duration.ofSeconds(30));

    /** The same limits for a pool that opens its connections through a data source of the application. */
    static final String STARTUP_OPTIONS =
            "-c statement_timeout=%s -c lock_timeout=%s -c idle_in_transaction_session_timeout=%s"
                    .formatted(
                            TIMEOUTS.statement().toMillis(),
                            TIMEOUTS.lock().toMillis(),
                            TIMEOUTS.idleInTransaction().toMillis());

    private final HikariConfig pool;
    private @Nullable DataSource driver;

    ServiceConnections(HikariConfig pool) {
        this.pool = pool;
    }

    /** Created when the pool starts, because its configuration can change until then. */
    private synchronized DataSource driver() {
        if (driver == null) {
            driver = new DriverDataSource(
                    pool.getJdbcUrl(),
                    pool.getDriverClassName(),
                    pool.getDataSourceProperties(),
                    pool.getUsername(),
                    pool.getPassword());
        }
        return driver;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return configure(driver().getConnection());
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        return configure(driver().getConnection(username, password));
    }

    private Connection configure(Connection connection) throws SQLException {
        try {
            if (!connection.isWrapperFor(PGConnection.class)) {
                return connection;
            }
            if (Pooler.mayServe(connection)) {
                if (!isSet("prepareThreshold")) {
                    connection.unwrap(PGConnection.class).setPrepareThreshold(0);
                }
                return isSet("options") ? connection : TIMEOUTS.setInEachTransaction(connection);
            }
            if (!isSet("options")) {
                TIMEOUTS.setForSession(connection);
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    private boolean isSet(String property) {
        return pool.getDataSourceProperties().containsKey(property)
                || pool.getJdbcUrl().matches(".*[?&]" + property + "=.*");
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        driver().setLoginTimeout(seconds);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return driver().getLoginTimeout();
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        return driver().getLogWriter();
    }

    @Override
    public void setLogWriter(PrintWriter writer) throws SQLException {
        driver().setLogWriter(writer);
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return driver().getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return driver().unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return driver().isWrapperFor(type);
    }
}
