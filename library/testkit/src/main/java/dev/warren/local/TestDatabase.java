package dev.warren.local;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Secrets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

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
    private static final AtomicInteger NEXT = new AtomicInteger();
    private static final @Nullable LocalPostgres OF_BUILD = BuildPostgres.find(System.getenv());
    static final SharedPostgres SERVER = new SharedPostgres(OF_BUILD, Duration.ofMinutes(1), System.err::println);

    /**
     * Creates a database and its two roles. The first call in a JVM starts the server, which blocks for about two
     * seconds. A server that has become unusable is reported on standard error, and replaced. Thread-safe.
     */
    public static TestDatabase fresh() {
        LocalPostgres server = SERVER.get();
        TestDatabase database = named(server);
        OwnedDatabase owned = database.owned();
        server.createDatabase(owned.name(), owned.owner(), owned.application());
        CreatedDatabases.add(server, database.name());
        try (var connection = server.connectAsSuperuser("postgres")) {
            database.markDisposable(connection);
        } catch (SQLException e) {
            throw new LocalException(
                    "DATABASE_NOT_CREATED",
                    "could not configure database %s: %s".formatted(database.name(), e.getMessage()),
                    e);
        }
        return database;
    }

    /** Chooses the names and the password of a database that does not exist yet. */
    static TestDatabase named(LocalPostgres server) {
        String name = server == OF_BUILD ? BuildPostgres.newDatabaseName() : "test_" + NEXT.incrementAndGet();
        return new TestDatabase(name, server.jdbcUrl(name), name, name + "_owner", Secrets.newPassword());
    }

    OwnedDatabase owned() {
        return new OwnedDatabase(name, new DatabaseRole(owner, password), new DatabaseRole(user, password));
    }

    /** Otherwise a service reports the database as restored on a virtual host that an earlier test has used. */
    void markDisposable(Connection superuser) throws SQLException {
        try (var statement = superuser.createStatement()) {
            statement.execute("alter database %s set warren.disposable = on".formatted(name));
        }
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

    /**
     * Returns the folder into which the PostgreSQL binaries are unpacked. All test JVMs of the current user share it.
     * Use it to start a separate {@link LocalPostgres}.
     */
    public static Path programs() {
        return TestFolders.postgresPrograms();
    }
}
