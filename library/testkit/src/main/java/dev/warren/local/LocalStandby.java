package dev.warren.local;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * A streaming standby of a {@link LocalPostgres}, which answers queries and can be promoted. Replication is synchronous:
 * the standby has every commit that the primary has confirmed, and commits on the primary block while the standby is
 * stopped or after it is promoted. A primary can have one standby, and must run without TLS. Thread-safe.
 */
public final class LocalStandby implements AutoCloseable {

    /** The name of the replication slot and of the standby's connection. */
    private static final String NAME = "warren_standby";

    /** Folders whose contents a base backup leaves out (PostgreSQL manual, "Backing Up the Data Directory"). */
    private static final Set<String> COPIED_EMPTY = Set.of("pg_wal", "pg_replslot", "pg_stat_tmp", "pg_subtrans");

    private final LocalPostgres server;

    private LocalStandby(LocalPostgres server) {
        this.server = server;
    }

    /**
     * Copies the running primary into an empty folder and starts the standby there. Blocks until replication is
     * synchronous, a few seconds. The primary's clients are not disturbed.
     *
     * @throws LocalException {@code STANDBY_NOT_STARTED}, {@code DATABASE_NOT_STARTED}
     */
    public static LocalStandby of(LocalPostgres primary, Path folder, int port) {
        LocalPostgres server = primary.withSamePasswordIn(folder);
        try (Connection connection = primary.connectAsSuperuser("postgres")) {
            backUp(primary, connection, server.dataFolder());
            server.start(port);
            execute(connection, "alter system set synchronous_standby_names = '" + NAME + "'");
            execute(connection, "select pg_reload_conf()");
            if (!Await.until(Await.LIMIT, () -> isSynchronous(connection))) {
                throw new SQLException("replication did not become synchronous; see " + server.log());
            }
            return new LocalStandby(server);
        } catch (SQLException | IOException e) {
            server.stop();
            throw new LocalException(
                    "STANDBY_NOT_STARTED", "could not start a standby in " + folder + ": " + e.getMessage(), e);
        }
    }

    /** Returns the standby's server, for its port, URL and connections. It has the primary's roles and passwords. */
    public LocalPostgres server() {
        return server;
    }

    /**
     * Makes the standby a primary and blocks until it accepts writes. Stop or kill the old primary first.
     *
     * @return the promoted server, which can be given a standby of its own
     * @throws LocalException {@code STANDBY_NOT_PROMOTED}
     */
    public LocalPostgres promote() {
        try (Connection connection = server.connectAsSuperuser("postgres")) {
            if (!"t".equals(select(connection, "select pg_promote(true, " + Await.LIMIT.toSeconds() + ")"))) {
                throw new SQLException("it is still in recovery; see " + server.log());
            }
            return server;
        } catch (SQLException e) {
            throw new LocalException(
                    "STANDBY_NOT_PROMOTED",
                    "could not promote the standby on port " + server.port() + ": " + e.getMessage(),
                    e);
        }
    }

    /** Stops the server, promoted or not. */
    @Override
    public void close() {
        server.stop();
    }

    /** Uses the low-level backup API, because the embedded programs do not include pg_basebackup. */
    private static void backUp(LocalPostgres primary, Connection connection, Path data)
            throws SQLException, IOException {
        // The slot keeps the WAL that the standby needs to become consistent.
        execute(connection, "select pg_create_physical_replication_slot('" + NAME + "', true)");
        execute(connection, "select pg_backup_start('" + NAME + "', true)");
        copy(primary.dataFolder(), data);
        Files.writeString(
                data.resolve("backup_label"), select(connection, "select labelfile from pg_backup_stop(false)"));
        Files.delete(data.resolve("postmaster.pid"));
        Files.createFile(data.resolve("standby.signal"));
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                """
                primary_conninfo = 'host=127.0.0.1 port=%s user=%s password=%s application_name=%4$s'
                primary_slot_name = '%4$s'
                synchronous_standby_names = ''
                wal_retrieve_retry_interval = 200ms
                """.formatted(primary.port(), PostgresData.SUPERUSER, primary.superuserPassword(), NAME),
                StandardOpenOption.APPEND);
    }

    /** Files may be deleted during the copy; replaying the WAL makes up for that. */
    private static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                visitFile(folder, attributes);
                return COPIED_EMPTY.contains(from.relativize(folder).toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
    }

    private static boolean isSynchronous(Connection primary) {
        try {
            return "t"
                    .equals(select(
                            primary, "select exists (select from pg_stat_replication where sync_state = 'sync')"));
        } catch (SQLException e) {
            throw new LocalException("STANDBY_NOT_STARTED", "the primary stopped responding: " + e.getMessage(), e);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String select(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getString(1);
        }
    }
}
