package dev.warren.local.internal.servers;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The PostgreSQL server that {@code WithTestBroker} starts for all test JVMs of a build. */
public final class BuildPostgres {
    private static final Logger LOG = LoggerFactory.getLogger(BuildPostgres.class);

    /** Names the server's folder, which holds its port and password. */
    public static final String VARIABLE = "WARREN_TEST_POSTGRES";

    /**
     * No test crashes or replicates this server. {@code synchronous_commit} stays on, because services check it.
     * Autovacuum would analyze the catalogs of each short-lived database.
     */
    private static final String SETTINGS = """
            max_connections = 1000
            fsync = off
            full_page_writes = off
            wal_level = minimal
            max_wal_senders = 0
            autovacuum = off
            """;

    private static final String DATABASES = """
            select datname, split_part(datname, '_', 2) as pid from pg_database where datname ~ '^test_[0-9]+_'""";

    private static final int SWEEP_SECONDS = 20;

    private BuildPostgres() {}

    /** Starts a server that ends with this JVM, and returns the environment in which other JVMs use it. */
    public static Map<String, String> start() {
        LocalPostgres server = SharedPostgres.start(SETTINGS);
        Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("database-sweep").daemon().factory())
                .scheduleWithFixedDelay(() -> dropAbandoned(server), SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
        return Map.of(VARIABLE, server.folder().toString());
    }

    /** Returns the server that the environment names. A benchmark gets none, because it measures durable commits. */
    static @Nullable LocalPostgres find(Map<String, String> environment) {
        String folder = environment.get(VARIABLE);
        return folder == null || Boolean.getBoolean("warren.benchmark")
                ? null
                : LocalPostgres.in(Path.of(folder), TestFolders.postgresPrograms());
    }

    /** The process id shows when the database can be dropped. The rest is random, because process ids are reused. */
    static String newDatabaseName() {
        return "test_" + ProcessHandle.current().pid() + "_"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), 12);
    }

    /** Drops the databases of JVMs that have exited. Each takes 8 MB. */
    static void dropAbandoned(LocalPostgres server) {
        try (var connection = server.connectAsSuperuser("postgres");
                var sql = connection.createStatement()) {
            var abandoned = new ArrayList<String>();
            try (var rows = sql.executeQuery(DATABASES)) {
                while (rows.next()) {
                    if (ProcessHandle.of(rows.getLong("pid")).isEmpty()) {
                        abandoned.add(rows.getString("datname"));
                    }
                }
            }
            for (String name : abandoned) {
                sql.execute("drop database if exists " + sql.enquoteIdentifier(name, true) + " with (force)");
            }
        } catch (SQLException e) {
            LOG.debug("Could not drop the databases of finished test JVMs. The next sweep tries again", e);
        }
    }
}
