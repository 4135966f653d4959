package dev.warren.conformance;

import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;

import com.mchange.v2.c3p0.AbstractConnectionCustomizer;
import com.mchange.v2.c3p0.ComboPooledDataSource;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.conformance.Combination.PoolOption;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.exceptionsorter.PostgreSQLExceptionSorter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The application's data source, as its framework usually sets it up. None has a socket or statement timeout. */
enum Pool {
    HIKARI,
    HIKARI_NO_AUTO_COMMIT,
    TOMCAT,
    DBCP,
    C3P0,
    AGROAL,
    NO_POOL;

    static final int SIZE = 10;
    private static final Duration LIFETIME = Duration.ofSeconds(5);
    private static final Duration ABANDONED = Duration.ofSeconds(60);

    /** Warren can only report a login that stalls on a pool's own thread, which {@code StalledLoginIT} tests. */
    boolean connectsInBackground() {
        return this != TOMCAT && this != DBCP && this != NO_POOL;
    }

    /** @param url contains the user and the password */
    static DataSource open(Combination combination, String url) throws SQLException {
        boolean isolates = combination.poolSetsIsolation();
        boolean reclaims = combination.poolOption() == PoolOption.POOL_RECLAIMS;
        return switch (combination.pool()) {
            case HIKARI, HIKARI_NO_AUTO_COMMIT -> hikari(combination, url, isolates, reclaims);
            case TOMCAT -> tomcat(url, isolates, reclaims);
            case DBCP -> dbcp(url, isolates, reclaims);
            case C3P0 -> c3p0(url, isolates, reclaims);
            case AGROAL -> agroal(url, isolates, reclaims);
            case NO_POOL -> {
                var direct = new PGSimpleDataSource();
                direct.setUrl(url);
                yield direct;
            }
        };
    }

    static void close(DataSource pool) throws Exception {
        if (pool instanceof AutoCloseable closeable) {
            closeable.close();
        } else if (pool instanceof org.apache.tomcat.jdbc.pool.DataSource tomcat) {
            tomcat.close(true);
        }
    }

    private static DataSource hikari(Combination combination, String url, boolean isolates, boolean reclaims) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(SIZE);
        pool.setAutoCommit(combination.pool() == HIKARI);
        if (combination.database() == Combination.Database.CONNECTION_LIMIT) {
            // A pool that fills itself at once leaves no connection for the migrations, and the start is refused.
            pool.setMinimumIdle(1);
        }
        if (isolates) {
            pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
        }
        if (reclaims) {
            // The shortest that HikariCP accepts.
            pool.setMaxLifetime(30_000);
        }
        return pool;
    }

    private static DataSource tomcat(String url, boolean isolates, boolean reclaims) {
        var pool = new org.apache.tomcat.jdbc.pool.DataSource();
        pool.setDriverClassName("org.postgresql.Driver");
        pool.setUrl(url);
        pool.setInitialSize(1);
        pool.setMinIdle(1);
        pool.setMaxIdle(SIZE);
        pool.setMaxActive(SIZE);
        // As Spring Boot does. Without validation, this pool keeps a broken connection for ever.
        pool.setTestOnBorrow(true);
        pool.setValidationQuery("select 1");
        if (isolates) {
            pool.setDefaultTransactionIsolation(TRANSACTION_REPEATABLE_READ);
        }
        if (reclaims) {
            pool.setMaxAge(LIFETIME.toMillis());
            pool.setRemoveAbandoned(true);
            pool.setRemoveAbandonedTimeout((int) ABANDONED.toSeconds());
        }
        return pool;
    }

    private static DataSource dbcp(String url, boolean isolates, boolean reclaims) {
        var pool = new BasicDataSource();
        pool.setUrl(url);
        pool.setMaxTotal(SIZE);
        if (isolates) {
            pool.setDefaultTransactionIsolation(TRANSACTION_REPEATABLE_READ);
        }
        if (reclaims) {
            pool.setMaxConn(LIFETIME);
            pool.setLogExpiredConnections(false);
            pool.setRemoveAbandonedOnBorrow(true);
            pool.setRemoveAbandonedTimeout(ABANDONED);
        }
        return pool;
    }

    private static DataSource c3p0(String url, boolean isolates, boolean reclaims) {
        var pool = new ComboPooledDataSource();
        pool.setJdbcUrl(url);
        pool.setMaxPoolSize(SIZE);
        if (isolates) {
            pool.setConnectionCustomizerClassName(RepeatableRead.class.getName());
        }
        if (reclaims) {
            pool.setMaxConnectionAge((int) LIFETIME.toSeconds());
            pool.setUnreturnedConnectionTimeout((int) ABANDONED.toSeconds());
        }
        return pool;
    }

    /** c3p0 has no setting for the isolation level. */
    public static final class RepeatableRead extends AbstractConnectionCustomizer {
        @Override
        public void onAcquire(Connection connection, String pool) throws SQLException {
            connection.setTransactionIsolation(TRANSACTION_REPEATABLE_READ);
        }
    }

    private static DataSource agroal(String url, boolean isolates, boolean reclaims) throws SQLException {
        var settings = new AgroalDataSourceConfigurationSupplier();
        // As Quarkus does.
        var pool = settings.connectionPoolConfiguration()
                .maxSize(SIZE)
                .acquisitionTimeout(Duration.ofSeconds(5))
                .exceptionSorter(new PostgreSQLExceptionSorter());
        var connections = pool.connectionFactoryConfiguration().jdbcUrl(url);
        if (isolates) {
            connections.jdbcTransactionIsolation(TransactionIsolation.REPEATABLE_READ);
        }
        if (reclaims) {
            pool.maxLifetime(LIFETIME).leakTimeout(ABANDONED);
        }
        return AgroalDataSource.from(settings);
    }
}
