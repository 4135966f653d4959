package dev.warren.system.chaos.handlers;

import dev.warren.local.DatabaseRole;
import dev.warren.local.Folders;
import dev.warren.local.LocalPgBouncer;
import dev.warren.local.LocalPostgres;
import dev.warren.local.LocalStandby;
import dev.warren.local.Ports;
import dev.warren.local.Secrets;
import dev.warren.messaging.database.Sql;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A primary with a synchronous standby, and PgBouncer in front. Only {@link #close} may be called from another thread. */
final class Databases implements AutoCloseable {

    private static final String NAME = "jobs";

    /** No unique keys, so that a repeated effect is stored and the checker sees it. */
    private static final String TABLES = """
            create sequence bursts;
            create table messages (position bigserial, number bigint, subject bigint);
            create table effects (position bigserial, message bigint, handler text, attempt bigint, follow_up uuid,
                                  process bigint, at timestamptz default clock_timestamp());
            create table follow_ups (id uuid, attempt bigint)""";

    private final DatabaseRole owner = new DatabaseRole(NAME + "_owner", Secrets.newPassword());
    private final Path folder;
    private volatile LocalPostgres primary;
    private volatile @Nullable LocalStandby standby;
    private volatile @Nullable LocalPgBouncer pooler;

    Databases(Path folder, Path programs) {
        this.folder = folder;
        primary = LocalPostgres.in(folder.resolve("primary"), programs);
    }

    /** Kills the servers that a killed run has left in the folder. */
    static void killAbandoned(Path folder, Path programs) {
        List.of("primary", "standby")
                .forEach(server ->
                        LocalPostgres.in(folder.resolve(server), programs).kill());
    }

    /** Starts the primary and PgBouncer. */
    void start() throws SQLException {
        primary.start(Ports.anyFree());
        primary.createDatabase(NAME, owner, new DatabaseRole(NAME, Secrets.newPassword()));
        try (var connection = primary.connectAsSuperuser(NAME)) {
            Sql.update(connection, "set role " + owner.name());
            Sql.update(connection, TABLES);
        }
        pooler = LocalPgBouncer.start(primary.port(), List.of(owner));
    }

    /** Blocks until replication is synchronous. The primary may be in use meanwhile. */
    void addStandby() {
        standby = LocalStandby.of(primary, folder.resolve("standby"), Ports.anyFree());
    }

    /** Returns PgBouncer's URL, with credentials. */
    String jdbcUrl() {
        return Objects.requireNonNull(pooler).jdbcUrl(NAME) + "&user=" + owner.name() + "&password=" + owner.password();
    }

    /** Kills the primary, promotes the standby and points PgBouncer at it. Returns the time of the promotion. */
    Instant failOver() {
        primary.kill();
        primary = Objects.requireNonNull(standby).promote();
        Instant promoted = Instant.now();
        Objects.requireNonNull(pooler).switchTo(primary.port());
        return promoted;
    }

    /** Queries the current primary directly. */
    <T> List<T> select(String query, Sql.Reader<T> reader, Object... values) {
        try (var connection = primary.connectAsSuperuser(NAME)) {
            return Sql.select(connection, query, reader, values);
        } catch (SQLException e) {
            throw new IllegalStateException("A query failed; see " + primary.log(), e);
        }
    }

    /** Deletes the data of the stopped servers, and keeps their logs. */
    void deleteData() {
        Folders.delete(folder.resolve("primary/data"));
        Folders.delete(folder.resolve("standby/data"));
    }

    @Override
    public void close() {
        if (pooler != null) {
            pooler.close();
        }
        // The primary first: its shutdown waits for the standby.
        primary.stop();
        if (standby != null) {
            standby.close();
        }
    }
}
