package dev.warren.system.chaos.handlers;

import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.fixtures.LocalStandby;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import dev.warren.messaging.database.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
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
            create table receipts (worker text, message bigint);
            create table notes (message bigint);
            create table follow_ups (id uuid, attempt bigint)""";

    private static final String BACKUP = NAME + "_backup";
    private static final List<String> SERVERS = List.of("primary", "standby", "standby-2");

    /** All at once: a handler that loses three connections to a working database uses an attempt. */
    private static final String DISCONNECT = """
            select pg_terminate_backend(pid) from pg_stat_activity where datname = ? and usename = ?""";

    private static final String AGE_BY_A_DAY = """
            update warren_subscriptions set since = since - interval '1 day', seen_at = seen_at - interval '1 day';
            update warren_instances set seen_at = seen_at - interval '1 day';
            update warren_markers
            set checked_at = checked_at - interval '1 day', complete_until = complete_until - interval '1 day'""";

    /** What the database held when it was lost. */
    private record Lost(PublisherState publisher, List<UUID> followUps) {}

    private final DatabaseRole owner = new DatabaseRole(NAME + "_owner", Secrets.newPassword());
    private final Path folder;
    private final Set<UUID> undoneFollowUps = new HashSet<>();
    private int promotions;
    private volatile LocalPostgres primary;
    private volatile @Nullable LocalStandby standby;
    private volatile @Nullable LocalPgBouncer pooler;

    Databases(Path folder, Path programs) {
        this.folder = folder;
        primary = LocalPostgres.in(folder.resolve("primary"), programs);
    }

    /** Kills the servers that a killed run has left in the folder. */
    static void killAbandoned(Path folder, Path programs) {
        SERVERS.forEach(
                server -> LocalPostgres.in(folder.resolve(server), programs).kill());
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

    /** Adds a standby if there is none, and blocks until replication is synchronous. The primary may be in use. */
    LocalStandby ensureStandby() {
        LocalStandby running = standby;
        if (running == null) {
            running = LocalStandby.of(primary, folder.resolve(SERVERS.get(promotions + 1)), Ports.anyFree());
            standby = running;
        }
        return running;
    }

    /** Returns PgBouncer's URL, with credentials. */
    String jdbcUrl() {
        return Objects.requireNonNull(pooler).jdbcUrl(NAME) + "&user=" + owner.name() + "&password=" + owner.password();
    }

    /** Kills the primary, promotes the standby and points PgBouncer at it. Returns the time of the promotion. */
    Instant failOver() {
        promote();
        Instant promoted = Instant.now();
        Objects.requireNonNull(pooler).switchTo(primary.port());
        return promoted;
    }

    private void promote() {
        LocalStandby next = ensureStandby();
        primary.kill();
        primary = next.promote();
        standby = null;
        promotions++;
    }

    /** Lets the primary commit alone, while the standby receives nothing more. */
    void stopReplication() throws SQLException {
        LocalPostgres lagging = ensureStandby().server();
        execute(primary, "alter system set synchronous_standby_names = ''", "select pg_reload_conf()");
        execute(lagging, "alter system set primary_conninfo = ''", "select pg_reload_conf()");
    }

    /** Like {@link #failOver}, after {@link #stopReplication}. */
    void failOverWithLoss() throws SQLException {
        Lost lost = takeOffline();
        promote();
        carryOver(lost, NAME);
        Objects.requireNonNull(pooler).switchTo(primary.port());
    }

    /** Copies the database, which is unavailable meanwhile. The embedded programs do not include pg_dump. */
    void backUp() throws SQLException {
        disconnect();
        execute(
                primary,
                "create database %s template %s owner %s".formatted(BACKUP, NAME, owner.name()),
                "alter database " + NAME + " allow_connections true");
    }

    /** Replaces the database with its backup, dated back by a day, while the instances keep running. */
    void restore() throws SQLException {
        try (var backup = primary.connectAsSuperuser(BACKUP)) {
            Sql.update(backup, AGE_BY_A_DAY);
        }
        carryOver(takeOffline(), BACKUP);
        execute(primary, "drop database " + NAME + " with (force)", "alter database " + BACKUP + " rename to " + NAME);
    }

    private Lost takeOffline() throws SQLException {
        try (var connection = primary.connectAsSuperuser(NAME)) {
            disconnect();
            return new Lost(PublisherState.read(connection), followUps(connection));
        }
    }

    private void disconnect() throws SQLException {
        try (var connection = primary.connectAsSuperuser("postgres")) {
            Sql.update(connection, "alter database " + NAME + " allow_connections false");
            while (!Sql.select(connection, DISCONNECT, row -> true, NAME, owner.name())
                    .isEmpty()) {
                // A session takes a moment to end, and another may have been logging in.
            }
        }
    }

    private void carryOver(Lost lost, String database) throws SQLException {
        try (var connection = primary.connectAsSuperuser(database)) {
            lost.publisher().write(connection);
            var undone = new HashSet<>(lost.followUps());
            followUps(connection).forEach(undone::remove);
            undoneFollowUps.addAll(undone);
        }
    }

    private static List<UUID> followUps(Connection connection) throws SQLException {
        return Sql.select(connection, "select follow_up from effects", row -> row.id("follow_up"));
    }

    /** Returns the ids of the events that were published together with the effects that are lost. */
    Set<UUID> undoneFollowUps() {
        return Set.copyOf(undoneFollowUps);
    }

    private static void execute(LocalPostgres server, String... statements) throws SQLException {
        try (var connection = server.connectAsSuperuser("postgres");
                var statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Queries the current primary directly. */
    <T> List<T> select(String query, Sql.Reader<T> reader, Object... values) {
        try (var connection = primary.connectAsSuperuser(NAME)) {
            return Sql.select(connection, query, reader, values);
        } catch (SQLException e) {
            throw new IllegalStateException("A query failed; see " + primary.log(), e);
        }
    }

    boolean exists(String query, Object... values) {
        return !select(query, _ -> true, values).isEmpty();
    }

    /** @param rows a table, optionally with a condition */
    long count(String rows) {
        return select("select count(*) from " + rows, row -> row.number("count"))
                .getFirst();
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
