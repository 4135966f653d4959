package dev.warren.internal.runtime;

import dev.warren.internal.runtime.SearchIndex.Table;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds what a service holds for a subject, a saga key, a message id or a correlation id. Blocks. Thread-safe. */
public record Search(SearchIndex index, StoredMessages messages, Set<String> sagas) {

    /** For each of the tables. */
    public static final int MOST_FOUND = 100;

    private static final Duration CATCH_UP = Duration.ofMillis(100);

    /** The limit is applied afterwards, because the planner would otherwise hope for an early match in a full scan. */
    private static final String MATCHING = """
            with found as materialized (select %s::uuid as id, %s as rank from /*warren.*/%s where search_keys && ?::uuid[])
            select id from found order by rank desc, id desc limit ?""";

    private static final String SAGAS = """
            select saga, key, status, step, since from /*warren.*/warren_sagas
            where (key = any(?) or subject = any(?)) and saga = any(?) order by since desc limit ?""";

    public record Instance(
            String saga,
            String key,
            String status,
            @Nullable String step,
            Instant since) {}

    /**
     * @param more whether a table has more than {@link #MOST_FOUND} matches
     * @param isComplete false while rows wait to be indexed
     */
    public record Result(
            List<UUID> deadLetters,
            List<WaitingMessage> waiting,
            List<Instance> sagas,
            boolean more,
            boolean isComplete) {}

    /** Leaves out the other tables of messages, whose new rows a search would have to index first. */
    public Result find(String text, List<Table> tables) throws SQLException {
        List<UUID> keys = MessageKeys.ofQuery(text);
        boolean isComplete = true;
        var found = new EnumMap<Table, List<UUID>>(Table.class);
        for (Table table : tables) {
            isComplete &= index.catchUp(table, CATCH_UP);
            String rank = table == Table.DEAD_LETTERS ? "status = 'PARKED'" : "true";
            found.put(
                    table,
                    select(
                            MATCHING.formatted(table.id, rank, table.name),
                            row -> row.id("id"),
                            Sql.ids(keys),
                            MOST_FOUND + 1));
        }
        List<Instance> instances = select(
                SAGAS,
                row -> new Instance(
                        row.text("saga"), row.text("key"), row.text("status"), row.text("step"), row.time("since")),
                new Sql.Values("text", new Object[] {text, keys.getFirst().toString()}),
                Sql.ids(keys),
                new Sql.Values("text", sagas.toArray()),
                MOST_FOUND + 1);
        var waiting = new ArrayList<>(messages.held(first(found.get(Table.HELD_EVENTS))));
        waiting.addAll(messages.inOutbox(first(found.get(Table.OUTBOX))));
        boolean more = instances.size() > MOST_FOUND || found.values().stream().anyMatch(it -> it.size() > MOST_FOUND);
        return new Result(first(found.get(Table.DEAD_LETTERS)), waiting, first(instances), more, isComplete);
    }

    /** The statistics of a column that was just filled can make a full scan look cheaper than the index. */
    private <T> List<T> select(String sql, Sql.Reader<T> reader, Object... values) throws SQLException {
        return Sql.transact(messages.database(), transaction -> {
            Sql.update(transaction, "set local enable_seqscan = off; set local jit = off");
            return Sql.select(transaction, sql, reader, values);
        });
    }

    private static <T> List<T> first(@Nullable List<T> rows) {
        return Objects.requireNonNullElse(rows, List.<T>of()).stream()
                .limit(MOST_FOUND)
                .toList();
    }
}
