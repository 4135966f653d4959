package dev.warren.internal.runtime;

import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.runtime.Decoder.Expected;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The events that wait in one of Warren's tables.
 *
 * @param name for findings, such as {@code dead letters}
 * @param key the primary key's column, whose SQL type is {@code keyType}
 * @param condition selects the rows, with a placeholder for each of the {@code values}
 */
record StoredEvents(
        String name,
        String table,
        String key,
        String keyType,
        String condition,
        List<Object> values,
        Expected expected) {

    static final int MOST_ROWS = 50_000;

    private static final int BATCH_ROWS = 500;
    private static final long BATCH_BYTES = 4 << 20;

    private record Entry(String key, long bytes) {}

    static List<StoredEvents> all(Deployment deployment) {
        List<Object> own = List.of(deployment.service().ownExchange());
        String later = "said_at > now() and exchange ";
        // A postponed message of the service's queue may be waiting for an instance with other handlers.
        String retries = later + "= ? and (routing_key <> ? or position('warren-postponed' in properties) = 0)";
        List<Object> names = List.of(own.getFirst(), deployment.service().queue());
        return List.of(
                new StoredEvents("delayed events", "outbox", "id", "uuid", later + "<> ?", own, Expected.DECLARED),
                new StoredEvents("waiting retries", "outbox", "id", "uuid", retries, names, Expected.CONSUMED),
                new StoredEvents(
                        "held events", "held_events", "message_id", "text", "true", List.of(), Expected.CONSUMED),
                new StoredEvents(
                        "dead letters",
                        "dead_letters",
                        "id",
                        "uuid",
                        "status = 'PARKED'",
                        List.of(),
                        Expected.DECLARED));
    }

    /** Decodes as many as the time allows, in batches of bounded size, each in a short transaction. */
    void check(Deployment deployment, Duration time, Findings findings) throws SQLException {
        long began = System.nanoTime();
        List<Entry> entries = RolledBack.run(deployment.database(), this::entries);
        var decoder = new Decoder(deployment, expected);
        int next = 0;
        int end = Math.min(entries.size(), MOST_ROWS);
        try {
            while (next < end && System.nanoTime() - began < time.toNanos()) {
                var keys = new ArrayList<String>();
                for (long bytes = 0; next < end && keys.size() < BATCH_ROWS && bytes < BATCH_BYTES; next++) {
                    keys.add(entries.get(next).key());
                    bytes += entries.get(next).bytes();
                }
                RolledBack.run(deployment.database(), it -> decode(it, keys, decoder));
            }
        } finally {
            decoder.report(name, findings);
        }
        if (next < entries.size()) {
            String total = entries.size() > MOST_ROWS ? "more than " + MOST_ROWS : String.valueOf(entries.size());
            findings.add(Findings.SAMPLED, "only %s of %s %s were decoded".formatted(next, total, name));
        }
    }

    private List<Entry> entries(Connection transaction) throws SQLException {
        String exists = "select to_regclass(/*warren.*/'%s') is not null as exists".formatted(table);
        if (!Sql.select(transaction, exists, row -> row.flag("exists")).getFirst()) {
            return List.of();
        }
        String sql = """
                select %1$s as key, octet_length(properties) + octet_length(body) as bytes
                from /*warren.*/%2$s where %3$s order by %1$s limit %4$s""".formatted(key, table, condition, MOST_ROWS + 1);
        return Sql.select(transaction, sql, row -> new Entry(row.text("key"), row.number("bytes")), values.toArray());
    }

    private List<Decoder> decode(Connection transaction, List<String> keys, Decoder decoder) throws SQLException {
        return Sql.select(
                transaction,
                "select properties, body from /*warren.*/%s where %s = any(?::%s[])".formatted(table, key, keyType),
                row -> {
                    decoder.decode(WireProperties.read(row.bytes("properties")), row.bytes("body"));
                    return decoder;
                },
                new Sql.Values("text", keys.toArray()));
    }
}
