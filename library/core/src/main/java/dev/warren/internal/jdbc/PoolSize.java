package dev.warren.internal.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** The most connections that the application's pool opens. */
public record PoolSize(int connections, boolean isKnown) {

    /** The default of HikariCP, assumed for a data source that does not reveal its size. */
    private static final int USUAL = 10;
    /** Of Tomcat JDBC and Druid, DBCP, and c3p0 and UCP. */
    private static final List<String> SIZE_GETTERS = List.of("getMaxActive", "getMaxTotal", "getMaxPoolSize");

    /** @param pool as the application gave it, without Warren's wrapper for its schema */
    public static PoolSize of(DataSource pool) {
        int size = hikari(pool).map(HikariDataSource::getMaximumPoolSize).orElseGet(() -> sizeByGetter(pool));
        return new PoolSize(size > 0 ? size : USUAL, size > 0);
    }

    /** @param configured {@code messaging.handlers.connections}; 0 to derive the number from the pool */
    public int forHandlers(int configured) {
        return configured > 0 ? configured : Math.max(1, connections - Math.max(2, connections / 5));
    }

    private static Optional<HikariDataSource> hikari(DataSource database) {
        try {
            return Optional.ofNullable(database.unwrap(HikariDataSource.class));
        } catch (SQLException | RuntimeException anotherPool) {
            return Optional.empty();
        }
    }

    private static int sizeByGetter(DataSource database) {
        for (var method : database.getClass().getMethods()) {
            if (SIZE_GETTERS.contains(method.getName()) && method.getReturnType() == int.class) {
                try {
                    return (int) method.invoke(database);
                } catch (ReflectiveOperationException | IllegalArgumentException notAccessible) {
                    return 0;
                }
            }
        }
        return 0;
    }
}
