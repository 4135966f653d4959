package dev.warren.payments.ledger;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.ledger.Movement.Type;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code ledger_queue}. The lock on a payment's row puts its snapshots in the order of their commits. Every
 * method blocks on the database. Thread-safe.
 */
record SnapshotQueue(DataSource database) {

    /** What it takes from {@code payments} never changes, or is only added to. */
    private static final String OLDEST = """
            select queued.*, payment.*
            from (select * from ledger_queue where id <= ? order by id limit ?) as queued
            left join lateral (
                select payment_id, capture_reference, mode, captured_at, amount_minor, currency, refund_authors,
                    return_details
                from payments where order_id = queued.order_id and captured_at is not null limit 1) as payment on true
            order by id""";

    /** @param snapshot null if the payment was deleted outside the service */
    record Queued(long id, UUID orderId, @Nullable Snapshot snapshot) {}

    private record StoredReturn(List<Units> items) {}

    /** @param amount null for the whole payment */
    private record StoredMovement(
            UUID id,
            Type type,
            String key,
            @Nullable BigDecimal amount,
            long timeMillis,
            String status,
            @Nullable String reference,
            @Nullable Long replacedAtMillis) {

        Movement of(Money paid, Map<String, String> authors) {
            return new Movement(
                    id,
                    type,
                    key,
                    amount == null ? paid : paid.withAmount(amount),
                    Instant.ofEpochMilli(timeMillis),
                    status,
                    reference,
                    author(authors),
                    replacedAtMillis == null ? null : Instant.ofEpochMilli(replacedAtMillis));
        }

        /** The repayment of a failed refund has that refund's key, whose author only requested it. */
        private @Nullable String author(Map<String, String> authors) {
            return type == Type.REPAYMENT
                    ? authors.getOrDefault("repaid:" + key, key.contains("-repaid-") ? authors.get(key) : null)
                    : authors.get(key);
        }
    }

    /** Returns the ID of the newest snapshot, or zero if there is none. */
    long newest() throws SQLException {
        return Sql.select(database, "select max(id) as id from ledger_queue", row -> row.number("id"))
                .getFirst();
    }

    List<Queued> oldest(long upTo, int limit) throws SQLException {
        return Sql.select(
                database,
                OLDEST,
                row -> new Queued(
                        row.number("id"), row.id("order_id"), row.id("payment_id") == null ? null : read(row)),
                upTo,
                limit);
    }

    /** Removes them, and returns those that no other caller has removed before. */
    static List<Snapshot> take(Connection transaction, List<Queued> batch) throws SQLException {
        Set<Long> removed = Set.copyOf(Sql.select(
                transaction,
                "delete from ledger_queue where id = any(?) returning id",
                row -> row.number("id"),
                Sql.array("bigint", batch, Queued::id)));
        return batch.stream()
                .filter(it -> removed.contains(it.id()))
                .flatMap(it -> Stream.ofNullable(it.snapshot()))
                .toList();
    }

    private static Snapshot read(Row row) throws SQLException {
        Account account = Ledger.account(row);
        Money paid = Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("amount_minor"));
        var authors = Json.read(row, "refund_authors", new TypeReference<Map<String, String>>() {}, Map.of());
        var outflows = Json.read(row, "movements", new TypeReference<List<StoredMovement>>() {}, List.of());
        var units = new HashMap<Integer, List<Units>>();
        Json.read(row, "return_details", new TypeReference<Map<Integer, StoredReturn>>() {}, Map.of())
                .forEach((number, it) -> units.put(number, it.items()));
        return new Snapshot(
                account,
                row.time("changed_at"),
                Snapshot.sale(account, paid, row.time("captured_at")),
                outflows.stream().map(it -> it.of(paid, authors)).toList(),
                units);
    }
}
