package dev.warren.local.internal.servers;

import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL server on which tests get their databases. A server that has exited, does not respond or has run out
 * of connections is reported and replaced. It is not restarted, because leaked pools would fill it again. Thread-safe.
 */
final class SharedPostgres {
    /** The default size of a connection pool. */
    private static final int NEEDED_CONNECTIONS = 10;

    private static final String FREE_CONNECTIONS = """
            select current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                    - count(*)
            from pg_stat_activity where backend_type = 'client backend'""";

    private final Duration timeout;
    private final Consumer<String> report;
    private @Nullable LocalPostgres server;

    /**
     * @param server a running server to use for as long as it works
     * @param timeout how long the server may take to respond
     */
    SharedPostgres(@Nullable LocalPostgres server, Duration timeout, Consumer<String> report) {
        this.server = server;
        this.timeout = timeout;
        this.report = report;
    }

    /** Returns a server that works now. Starting one blocks for about two seconds. */
    synchronized LocalPostgres get() {
        Optional<String> fault = server == null ? Optional.empty() : fault(server);
        fault.ifPresent(it -> report.accept(("SHARED_DATABASE_BROKEN: the test database server was unusable at %s UTC"
                        + " (%s), and is replaced. Tests that were running then may have failed for this reason.")
                .formatted(LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS), it)));
        if (server == null || fault.isPresent()) {
            server = start("");
        }
        return server;
    }

    private Optional<String> fault(LocalPostgres running) {
        String url =
                running.jdbcUrl("postgres") + "?loginTimeout=%1$s&socketTimeout=%1$s".formatted(timeout.toSeconds());
        try (var connection = DriverManager.getConnection(url, PostgresData.SUPERUSER, running.superuserPassword());
                var statement = connection.createStatement();
                var rows = statement.executeQuery(FREE_CONNECTIONS)) {
            rows.next();
            return rows.getInt(1) < NEEDED_CONNECTIONS
                    ? Optional.of("it has no free connections; a test may have left its pool open")
                    : Optional.empty();
        } catch (SQLException e) {
            return Optional.of("SQLSTATE " + e.getSQLState() + ": " + e.getMessage());
        }
    }

    /** Starts a server that is stopped and deleted when this JVM exits. */
    static LocalPostgres start(String overrides) {
        TestFolders.sweep();
        Path folder = TestFolders.create("postgres");
        LocalPostgres started = LocalPostgres.in(folder, TestFolders.postgresPrograms());
        AtExit.run(() -> {
            // The data is deleted, so it needs no checkpoint.
            started.stopImmediately();
            Folders.delete(folder);
        });
        return started.start(Ports.anyFree(), overrides);
    }
}
