package dev.warren.local;

import java.sql.SQLException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the databases that a test class has created on its own thread when the class ends, unless they are still in use.
 * Each takes 8 MB, and a server with autovacuum starts a process for it once a minute.
 *
 * <p>JUnit's extension auto-detection loads this class. It does nothing unless the configuration parameter
 * {@code warren.test.drop-databases} is {@code true}, as in Warren's own build.
 */
public final class DatabaseCleanup implements BeforeAllCallback, AfterAllCallback {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseCleanup.class);
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(DatabaseCleanup.class);

    /** Dropping a database waits for every session of the server, and another test may have suspended one. */
    private static final Executor BACKGROUND = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("database-cleanup").daemon().factory());

    @Override
    public void beforeAll(ExtensionContext tests) {
        if (tests.getConfigurationParameter("warren.test.drop-databases", Boolean::parseBoolean)
                .orElse(false)) {
            tests.getStore(NAMESPACE).put(tests.getUniqueId(), CreatedDatabases.record());
        }
    }

    @Override
    public void afterAll(ExtensionContext tests) {
        var created = tests.getStore(NAMESPACE).remove(tests.getUniqueId(), CreatedDatabases.class);
        if (created != null) {
            created.stop().forEach(database -> BACKGROUND.execute(() -> dropIfUnused(database)));
        }
    }

    private static void dropIfUnused(CreatedDatabases.Database database) {
        try (var connection = database.server().connectAsSuperuser("postgres");
                var sql = connection.createStatement()) {
            String sessions = "select from pg_stat_activity where backend_type = 'client backend' and datname = ";
            if (!sql.executeQuery(sessions + sql.enquoteLiteral(database.name()))
                    .next()) {
                sql.execute("drop database " + sql.enquoteIdentifier(database.name(), true));
            }
        } catch (SQLException e) {
            LOG.debug("Could not drop test database {}. It is deleted when the JVM exits", database.name(), e);
        }
    }
}
