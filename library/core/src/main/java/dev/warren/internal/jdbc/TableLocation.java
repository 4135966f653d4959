package dev.warren.internal.jdbc;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a service's tables are. A copy on another server has the same id and names, so the server is compared too. It
 * also changes with each restart, failover, restore and upgrade, so a transaction is on a copy only if the service's own
 * data source leads to another server at that time. Thread-safe.
 */
public final class TableLocation {
    private static final Logger log = LoggerFactory.getLogger(TableLocation.class);

    /** Unlike the system identifier, it needs no privilege and no file access, and differs in a physical copy. */
    static final String SERVER = "extract(epoch from pg_postmaster_start_time())::text";

    /** An SQL condition that is true if the connection sees the {@link #tables} on the {@link #server}. Bind both. */
    public static final String IS_HERE = TableOwner.IS_AT_LOCATION + " and " + SERVER + " = ?::text";

    /** A standby counts as the bound server, so that a write to it is refused as read-only. */
    private static final String SERVER_OF_CALLER = "select case when pg_is_in_recovery() then ?::text else " + SERVER
            + " end as server where " + TableOwner.IS_AT_LOCATION;

    /** A proxy may send a query to a standby, which says nothing about the primary. */
    private static final String PRIMARY =
            "select " + SERVER + " as server where not pg_is_in_recovery() and " + TableOwner.IS_AT_LOCATION;

    /** The callers that wait may hold all connections of the pool. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);

    /** @param deadline by {@link System#nanoTime} */
    private record Lookup(CompletableFuture<Optional<String>> result, long deadline) {}

    private final DataSource database;
    private final String tables;
    private volatile String server;
    private volatile @Nullable String lastCopy;
    private @Nullable Lookup lookup;

    TableLocation(DataSource database, String tables, String server) {
        this.database = database;
        this.tables = tables;
        this.server = server;
    }

    public String tables() {
        return tables;
    }

    /** Returns the server to which the service's data source last led. */
    public String server() {
        return server;
    }

    /** Returns the server of a connection, or empty if it sees other tables. */
    public Optional<String> serverOf(Connection connection) throws SQLException {
        return Sql.select(connection, SERVER_OF_CALLER, row -> row.text("server"), server, tables).stream()
                .findFirst();
    }

    /**
     * Returns whether a server is proven not to be the service's own. Unless it is the {@link #server}, this blocks for
     * up to three seconds. If the data source does not answer, only an earlier proof counts.
     */
    public boolean isCopy(String seen) {
        if (seen.equals(server)) {
            return false;
        }
        boolean isCopy = ownServer().map(own -> !own.equals(seen)).orElse(seen.equals(lastCopy));
        if (isCopy) {
            lastCopy = seen;
        }
        return isCopy;
    }

    private Optional<String> ownServer() {
        Lookup current = startOrJoinLookup();
        try {
            Duration left = Duration.ofNanos(Math.max(0, current.deadline() - System.nanoTime()));
            return Waits.happens(current.result(), left) ? current.result().resultNow() : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** A routing data source follows the caller's thread, so the lookup has its own, which inherits nothing. */
    private synchronized Lookup startOrJoinLookup() {
        Lookup last = lookup;
        if (last != null && !last.result().isDone()) {
            return last;
        }
        var next = new Lookup(new CompletableFuture<>(), System.nanoTime() + LOOKUP_TIMEOUT.toNanos());
        Thread.ofPlatform()
                .name("server-lookup")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(() -> look(next.result()));
        lookup = next;
        return next;
    }

    private void look(CompletableFuture<Optional<String>> result) {
        Optional<String> found = Optional.empty();
        try {
            found = Sql.select(database, PRIMARY, row -> row.text("server"), tables).stream()
                    .findFirst();
            found.ifPresent(own -> server = own);
        } catch (SQLException | RuntimeException e) {
            // Health reports an unavailable database.
            log.debug("The database's server could not be identified, which is retried: {}", Failures.reason(e));
        } finally {
            result.complete(found);
        }
    }
}
