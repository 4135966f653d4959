package dev.warren.internal.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Decides where the connections of migrations come from. {@link MigrationSessions} lifts their time-outs. */
final class MigrationConnections {

    /** One holds the turn, one migrates, one reports the progress. */
    private static final int MOST = 3;

    private MigrationConnections() {}

    /**
     * Returns a pool for the caller to close: to {@code messaging.migrations.url}, or configured like the application's
     * pool, TLS included. Returns empty if there is no URL and the application does not use HikariCP.
     */
    static Optional<HikariDataSource> ownPool(DataSource database, MigrationsConfiguration settings) {
        HikariDataSource application = hikariIn(database);
        String url = settings.url();
        if (application == null && url == null) {
            return Optional.empty();
        }
        var pool = new HikariDataSource();
        if (application != null) {
            pool.setSchema(application.getSchema());
            pool.setConnectionInitSql(application.getConnectionInitSql());
            pool.setConnectionTimeout(application.getConnectionTimeout());
            pool.setUsername(application.getUsername());
            pool.setPassword(application.getPassword());
            if (application.getJdbcUrl() != null) {
                url = url == null ? application.getJdbcUrl() : url;
                pool.setDataSourceProperties(application.getDataSourceProperties());
            } else if (url == null) {
                pool.setDataSource(application.getDataSource());
                pool.setDataSourceClassName(application.getDataSourceClassName());
                pool.setDataSourceJNDI(application.getDataSourceJNDI());
                pool.setDataSourceProperties(application.getDataSourceProperties());
            }
        }
        if (url != null) {
            pool.setJdbcUrl(forMigrations(url, pool.getDataSourceProperties().containsKey("socketFactory")));
        }
        if (settings.username() != null) {
            pool.setUsername(settings.username());
            pool.setPassword(settings.password());
        } else if (application != null) {
            HikariCredentials.copy(application, pool);
        }
        pool.setPoolName("migrations");
        pool.setMaximumPoolSize(MOST);
        pool.setMinimumIdle(0);
        pool.setInitializationFailTimeout(-1);
        return Optional.of(pool);
    }

    /** Returns the application's own data source, which logs in as the owner if one is set. */
    static DataSource borrowed(DataSource database, MigrationsConfiguration settings) {
        if (settings.username() == null) {
            return database;
        }
        return Forwarding.to(database, DataSource.class, call -> {
            if (!call.name().equals("getConnection")) {
                return call.proceed();
            }
            try {
                return database.getConnection(settings.username(), settings.password());
            } catch (SQLFeatureNotSupportedException | UnsupportedOperationException e) {
                throw new MigrationsRefused(
                        ("NO_MIGRATIONS_URL: the data source %s does not support connecting as another user"
                                        + " (messaging.migrations.username is %s); set messaging.migrations.url")
                                .formatted(database.getClass().getName(), settings.username()));
            }
        });
    }

    private static @Nullable HikariDataSource hikariIn(DataSource database) {
        try {
            return database.isWrapperFor(HikariDataSource.class) ? database.unwrap(HikariDataSource.class) : null;
        } catch (SQLException | UnsupportedOperationException e) {
            // Some data sources do not implement unwrapping.
            return null;
        }
    }

    /** In a URL the last value of a parameter counts, and it overrides the properties. */
    private static String forMigrations(String url, boolean hasSocketFactory) {
        String extended = url + (url.contains("?") ? "&" : "?")
                + "socketTimeout=0&tcpKeepAlive=true&prepareThreshold=0&ApplicationName=" + MigrationSessions.NAME;
        return hasSocketFactory || url.contains("socketFactory=")
                ? extended
                : extended + "&socketFactory=" + WatchedSockets.class.getName();
    }
}
