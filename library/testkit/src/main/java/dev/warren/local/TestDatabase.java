package dev.warren.local;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.servers.OwnedDatabase;
import dev.warren.local.internal.servers.TestDatabases;
import java.util.Map;
import javax.sql.DataSource;

/**
 * An empty database on a real PostgreSQL server that all tests in this JVM share. The server is stopped and its data is
 * deleted when the JVM exits. Instances are immutable.
 *
 * <p>To build your own pool, log in as the {@link #owner()}, because the {@link #user()} cannot create tables.
 *
 * @param name the name of the database
 * @param jdbcUrl the JDBC URL, without credentials
 * @param user the application role, which can read and write the tables
 * @param owner the role that owns the database and creates the tables
 * @param password the password of both roles
 * @since 0.1.0
 */
public record TestDatabase(String name, String jdbcUrl, String user, String owner, String password) {

    /**
     * Creates a database and its two roles. The first call in a JVM starts the server, which blocks for about two
     * seconds. A server that has become unusable is reported on standard error, and replaced. Thread-safe.
     */
    public static TestDatabase fresh() {
        LocalPostgres server = TestDatabases.server();
        OwnedDatabase database = TestDatabases.create(server);
        return new TestDatabase(
                database.name(),
                server.jdbcUrl(database.name()),
                database.application().name(),
                database.owner().name(),
                database.owner().password());
    }

    /** Returns the configuration properties that connect a service and its migrations to this database. */
    public Map<String, String> settings() {
        return Map.of(
                "datasources.default.url", jdbcUrl,
                "datasources.default.username", user,
                "datasources.default.password", password,
                "messaging.migrations.username", owner,
                "messaging.migrations.password", password);
    }

    /**
     * Creates a connection pool that connects as the owner. HikariCP must be on the class path. The pool is
     * {@link AutoCloseable}, and the caller closes it.
     */
    public DataSource pool() {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(jdbcUrl);
        pool.setUsername(owner);
        pool.setPassword(password);
        return pool;
    }
}
