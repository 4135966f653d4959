package dev.warren.local.internal.servers;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.internal.system.Secrets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Names and creates databases on the server that all tests in this JVM share. Thread-safe. */
public final class TestDatabases {
    private static final AtomicInteger NEXT = new AtomicInteger();
    private static final @Nullable LocalPostgres OF_BUILD = BuildPostgres.find(System.getenv());
    private static final SharedPostgres SERVER =
            new SharedPostgres(OF_BUILD, Duration.ofMinutes(1), System.err::println);

    private TestDatabases() {}

    /** Returns a server that works now. Starting one blocks for about two seconds. */
    public static LocalPostgres server() {
        return SERVER.get();
    }

    /** Creates an empty database, whose two roles have the same password. */
    public static OwnedDatabase create(LocalPostgres server) {
        OwnedDatabase database = named(server);
        server.createDatabase(database.name(), database.owner(), database.application());
        CreatedDatabases.add(server, database.name());
        try (var connection = server.connectAsSuperuser("postgres")) {
            markDisposable(database, connection);
        } catch (SQLException e) {
            throw new LocalException(
                    "DATABASE_NOT_CREATED",
                    "could not configure database %s: %s".formatted(database.name(), e.getMessage()),
                    e);
        }
        return database;
    }

    /** Chooses the names and the password of a database that does not exist yet. */
    public static OwnedDatabase named(LocalPostgres server) {
        String name = server == OF_BUILD ? BuildPostgres.newDatabaseName() : "test_" + NEXT.incrementAndGet();
        String password = Secrets.newPassword();
        return new OwnedDatabase(name, new DatabaseRole(name + "_owner", password), new DatabaseRole(name, password));
    }

    /** Otherwise a service reports the database as restored on a virtual host that an earlier test has used. */
    public static void markDisposable(OwnedDatabase database, Connection superuser) throws SQLException {
        try (var statement = superuser.createStatement()) {
            statement.execute("alter database %s set warren.disposable = on".formatted(database.name()));
        }
    }
}
