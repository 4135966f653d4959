package dev.warren.internal.jdbc;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;

/**
 * Builds the indexes that queries need once a table is large. These tables usually stay small, and a migration
 * of the library could not build an index without blocking writes. Thread-safe.
 */
public final class LargeTableIndexes {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final String LARGE =
            "select name from unnest(?::text[]) as name where pg_relation_size(to_regclass(name)) > 1024 * 1024";

    private final ProblemLog problems = new ProblemLog(LoggerFactory.getLogger(BackgroundIndex.class));
    private final DataSource database;
    private final MigrationsConfiguration settings;

    /** By the qualified name of their table. */
    private final Map<String, List<BackgroundIndex>> pending = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    public LargeTableIndexes(DataSource database, MigrationsConfiguration settings) {
        this.database = database;
        this.settings = settings;
        add("dead_letters", "finished", "(last_failed_at) where status in ('HANDLED', 'DISCARDED')");
        add("dead_letters", "by_type", "(type, status, id)");
        add("held_events", "by_time", "(held_at)");
        add("suspects", "by_time", "(last_at)");
        add("redrives", "by_time", "(updated_at)");
        add("warren_saga_audit", "by_subject", "(subject)");
    }

    /** @param definition what follows the table in {@code create index} */
    public void add(String table, String name, String definition) {
        pending.computeIfAbsent(Schema.of(database).resolve(Schema.MARKER + table), it -> new CopyOnWriteArrayList<>())
                .add(new BackgroundIndex(
                        table + "_" + name, "on " + Schema.MARKER + table + " " + definition, database, settings));
    }

    /** Returns at once. The tables must exist. */
    public void start() {
        Waits.thread("table-indexes", this::run).start();
    }

    private void run() throws InterruptedException {
        do {
            try {
                for (String table : Sql.select(
                        database,
                        LARGE,
                        row -> row.text("name"),
                        new Sql.Values("text", pending.keySet().toArray()))) {
                    BackgroundIndex.buildAll(Objects.requireNonNull(pending.get(table)));
                    pending.remove(table);
                }
                problems.allEnded("The sizes of the tables can be read again");
            } catch (SQLException | RuntimeException e) {
                if (!stopping.isDone() && !FailurePolicy.kindOf(e).mayBeOutage()) {
                    problems.occurred(
                            "sizes", "The sizes of the tables cannot be read, which is retried: " + Failures.reason(e));
                }
            }
        } while (!Waits.happens(stopping, INTERVAL));
    }

    public void close() {
        stopping.complete(null);
        pending.values().forEach(it -> it.forEach(BackgroundIndex::close));
    }
}
