package dev.warren.internal.jdbc;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds an index that only an optional feature needs, as the role that runs the migrations. It blocks neither writes
 * nor the start of an instance. It is no migration, because a script that builds an index concurrently cannot run in a
 * transaction. A build that was interrupted is repeated. Thread-safe.
 */
public final class BackgroundIndex implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(BackgroundIndex.class);

    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final Duration RETRY = Duration.ofMinutes(1);

    /**
     * An index is invalid both during its build and after a failed one. The build's lock on the table distinguishes
     * them, and is visible to every role. A vacuum takes the same lock, which only postpones the repair.
     */
    private static final String STATE = """
            select case when indisvalid then 'READY'
                        when exists (select from pg_locks join pg_database on pg_database.oid = database
                                     where datname = current_database() and relation = indrelid
                                       and mode = 'ShareUpdateExclusiveLock') then 'BUILDING'
                        else 'ABANDONED' end as state
            from pg_index where indexrelid = to_regclass(?)""";

    private enum State {
        MISSING,
        BUILDING,
        ABANDONED,
        READY
    }

    private final ProblemLog problems = new ProblemLog(log);
    private final String name;
    private final String qualifiedName;
    private final String create;
    private final DataSource database;
    private final MigrationsConfiguration settings;
    private final CompletableFuture<String> stopping = new CompletableFuture<>();
    private volatile @Nullable Statement running;

    /**
     * @param definition what follows the name in {@code create index}
     * @param database the connections of the application's role
     */
    public BackgroundIndex(String name, String definition, DataSource database, MigrationsConfiguration settings) {
        this.name = name;
        this.database = database;
        this.settings = settings;
        var schema = Schema.of(database);
        qualifiedName = schema.resolve(Schema.MARKER + name);
        create = schema.resolve(
                "create index concurrently if not exists %s %s".formatted(name, definition.replaceAll("\\n *", " ")));
    }

    /** Builds one index after the other, because concurrent builds on one table wait for each other. Blocks. */
    public static void buildAll(List<BackgroundIndex> indexes) throws InterruptedException {
        for (BackgroundIndex index : indexes) {
            if (!index.stopping.isDone()) {
                index.buildUntilSettled();
            }
        }
    }

    /** Returns whether queries can use the index, regardless of who built it. Blocks on the database. */
    public boolean isReady() throws SQLException {
        return state() == State.READY;
    }

    private void buildUntilSettled() throws InterruptedException {
        while (!tryToBuild()) {
            // Two instances that begin at the same moment can deadlock, so they must not retry together.
            var delay = RETRY.plusMillis(ThreadLocalRandom.current().nextLong(RETRY.toMillis()));
            if (Waits.happens(stopping, delay)) {
                return;
            }
        }
        problems.ended(name, "Building the index " + name + " is no longer retried");
    }

    /** Returns false if another attempt is needed. */
    private boolean tryToBuild() {
        try {
            State state = state();
            if (state == State.MISSING || state == State.ABANDONED) {
                try (var own = MigrationConnections.ownPool(database, settings).orElse(null)) {
                    build(MigrationSessions.of(own == null ? MigrationConnections.borrowed(database, settings) : own));
                }
            }
            return stopping.isDone() || isReady();
        } catch (SQLException | RuntimeException e) {
            if (e instanceof SQLException refusal && INSUFFICIENT_PRIVILEGE.equals(refusal.getSQLState())) {
                log.warn(
                        "This service may not create the index {}, so the queries that need it are slower. Have the"
                                + " table's owner run: {}",
                        name,
                        create);
                return true;
            }
            if (!stopping.isDone()) {
                problems.occurred(
                        name, "Building the index " + name + " failed and will be retried: " + Failures.reason(e));
            }
            return false;
        }
    }

    private void build(DataSource owner) throws SQLException {
        try (var connection = owner.getConnection();
                var statement = connection.createStatement()) {
            running = statement;
            // Connecting takes long enough for another instance to have begun.
            State state = state(connection);
            if (state == State.ABANDONED && !stopping.isDone()) {
                statement.execute("drop index concurrently if exists " + qualifiedName);
                state = State.MISSING;
            }
            if (state == State.MISSING && !stopping.isDone()) {
                log.info("Building the index {} in the background", name);
                statement.execute(create);
            }
        } finally {
            running = null;
        }
    }

    private State state() throws SQLException {
        try (var borrowed = BorrowedConnection.forReading(database)) {
            return state(borrowed.connection());
        }
    }

    private State state(Connection connection) throws SQLException {
        return Sql.select(connection, STATE, row -> row.constant(State.class, "state"), qualifiedName).stream()
                .findFirst()
                .orElse(State.MISSING);
    }

    /** Cancels a running build, without waiting for it to end. */
    @Override
    public void close() {
        stopping.complete("the service stops");
        Statement statement = running;
        if (statement != null) {
            try {
                statement.cancel();
            } catch (SQLException e) {
                log.debug("The build of the index {} could not be cancelled: {}", name, e.getMessage());
            }
        }
    }
}
