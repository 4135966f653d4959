package dev.warren.internal.runtime;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.deadletters.CauseGroup;
import dev.warren.internal.jdbc.BackgroundIndex;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;

/**
 * Fills the search keys of stored messages, and the causes of dead letters. Doing that afterwards keeps the work away
 * from publishing and consuming, and covers the rows that an earlier release writes. Thread-safe.
 */
public final class SearchIndex implements AutoCloseable {

    private static final int BATCH = 500;
    private static final int ROWS_AT_ONCE = 50;
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    /** An event or a short retry leaves the outbox too soon to be worth its keys, unless a search needs them. */
    private static final String STAYS =
            "said_at not between now() - interval '10 seconds' and now() + interval '1 minute'";

    private static final String UPDATE = """
            update /*warren.*/%s set search_keys = new.keys::uuid[] %s
            from unnest(?::text[], ?::text[], ?::bigint[]) as new (id, keys, cause) where %1$s.%s = new.id::%s""";

    /** A table of messages. */
    public enum Table {
        DEAD_LETTERS("dead_letters", "id", "uuid", "indexed_version is distinct from version", "id"),
        HELD_EVENTS("held_events", "message_id", "text", "search_keys is null", "held_at"),
        OUTBOX("outbox", "id", "uuid", "search_keys is null", "said_at");

        final String name;
        final String id;
        private final String idType;
        private final String isNew;
        private final String order;

        Table(String name, String id, String idType, String isNew, String order) {
            this.name = name;
            this.id = id;
            this.idType = idType;
            this.isNew = isNew;
            this.order = order;
        }

        private String pending(boolean forSearch) {
            return " from /*warren.*/%s where %s and %s order by %s "
                    .formatted(name, isNew, this == OUTBOX && !forSearch ? STAYS : "true", order);
        }
    }

    private record Keys(String id, String keys, long cause) {}

    private final ProblemLog problems = new ProblemLog(LoggerFactory.getLogger(SearchIndex.class));
    private final DataSource database;
    private final MessageKeys keys;
    private final List<BackgroundIndex> indexes = new ArrayList<>();
    private final Semaphore wakeUp = new Semaphore(0);
    private volatile boolean isClosed;

    /** @param causes is built before the search's own indexes */
    public SearchIndex(
            DataSource database, MessageKeys keys, MigrationsConfiguration migrations, BackgroundIndex causes) {
        this.database = database;
        this.keys = keys;
        indexes.add(causes);
        for (Table table : Table.values()) {
            String on = "on /*warren.*/" + table.name;
            indexes.add(new BackgroundIndex(
                    table.name + "_unindexed",
                    "%s (%s) where %s".formatted(on, table.order, table.isNew),
                    database,
                    migrations));
            indexes.add(new BackgroundIndex(
                    table.name + "_by_search_key",
                    on + " using gin (search_keys) with (fastupdate = off) where search_keys is not null",
                    database,
                    migrations));
        }
    }

    public void start() {
        Waits.thread("search-indexes", () -> BackgroundIndex.buildAll(indexes)).start();
        Waits.thread("search-keys", this::run).start();
    }

    private void run() throws InterruptedException {
        Duration pause = SHORTEST_PAUSE;
        boolean forSearch = false;
        while (true) {
            forSearch = wakeUp.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS) || (forSearch && pause.isZero());
            wakeUp.drainPermits();
            if (isClosed) {
                return;
            }
            int most = indexEachTable(forSearch);
            pause = most == BATCH
                    ? Duration.ZERO
                    : most > 0
                            ? SHORTEST_PAUSE
                            : Collections.min(List.of(pause.multipliedBy(2).plus(SHORTEST_PAUSE), LONGEST_PAUSE));
        }
    }

    /** Returns the size of the largest batch. */
    private int indexEachTable(boolean forSearch) {
        int most = 0;
        for (Table table : Table.values()) {
            try {
                most = Math.max(most, indexBatch(table, forSearch));
                problems.ended(table.name, "The console indexes the table %s again".formatted(table.name));
            } catch (SQLException | RuntimeException e) {
                if (!isClosed) {
                    problems.occurred(
                            table.name,
                            "The console could not index the table %s and will retry. Until then, its search is incomplete: %s"
                                    .formatted(table.name, Failures.reason(e)));
                }
            }
        }
        return most;
    }

    /**
     * Indexes the new rows of a table on the calling thread. If there are many, it leaves them to the background.
     *
     * @return whether all rows are indexed
     */
    public boolean catchUp(Table table, Duration within) throws SQLException {
        long began = System.nanoTime();
        while (!Sql.select(database, "select" + table.pending(true) + "limit 1", row -> true)
                .isEmpty()) {
            if (System.nanoTime() - began > within.toNanos()) {
                wakeUp.release();
                return false;
            }
            if (indexBatch(table, true) == 0) {
                // Another transaction has locked the rows.
                LockSupport.parkNanos(within.dividedBy(20).toNanos());
            }
        }
        return true;
    }

    /** Skips locked rows, so it never waits and cannot deadlock. */
    private int indexBatch(Table table, boolean forSearch) throws SQLException {
        boolean hasCause = table == Table.DEAD_LETTERS;
        String select = "select %s::text as row_id, properties, %s %s %s limit %s for update skip locked"
                .formatted(
                        table.id,
                        MessageKeys.BODY,
                        hasCause ? ", handler, type, reason" : "",
                        table.pending(forSearch),
                        BATCH);
        String update = UPDATE.formatted(
                table.name, hasCause ? ", cause = new.cause, indexed_version = version" : "", table.id, table.idType);
        return Sql.transact(database, transaction -> {
            Sql.update(transaction, "set transaction isolation level read committed");
            List<Keys> rows = Sql.selectBytes(transaction, select, ROWS_AT_ONCE, row -> keysOf(row, hasCause));
            return rows.isEmpty()
                    ? 0
                    : Sql.update(
                            transaction,
                            update,
                            Sql.array("text", rows, Keys::id),
                            Sql.array("text", rows, Keys::keys),
                            Sql.array("int8", rows, Keys::cause));
        });
    }

    private Keys keysOf(Row row, boolean hasCause) throws SQLException {
        String id = row.text("row_id");
        return new Keys(
                id,
                keys.of(id, StoredMessages.properties(row), row.bytes("body")).stream()
                        .map(UUID::toString)
                        .collect(Collectors.joining(",", "{", "}")),
                hasCause ? CauseGroup.hash(row.text("handler"), row.text("type"), row.text("reason")) : 0);
    }

    @Override
    public void close() {
        isClosed = true;
        wakeUp.release();
        indexes.forEach(BackgroundIndex::close);
    }
}
