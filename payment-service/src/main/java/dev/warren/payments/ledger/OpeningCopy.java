package dev.warren.payments.ledger;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * Queues the opening states of the payments from before the ledger. It goes back in time, because recent periods are
 * exported first. Every method blocks on the database. Thread-safe.
 */
record OpeningCopy(DataSource database) {

    private static final Instant NOT_BEGUN = Instant.parse("9999-12-31T00:00:00Z");

    private static final String PROGRESS = "select copied_from from ledger_copy";

    /** How far back one step goes: over at most 200 movements of each kind, and those of the same millisecond. */
    private static final String STEP = """
            select coalesce(greatest(
                (select captured_at from payments where captured_at < ? order by captured_at desc offset 199 limit 1),
                (select created_at from refunds where id < ? order by id desc offset 199 limit 1),
                (select lost_at from chargebacks where id < ? order by id desc offset 199 limit 1)),
                'epoch') as time""";

    private static final String QUEUE = """
            select count(queue_opening_state(order_id)) from (
                select order_id from payments where captured_at >= ? and captured_at < ?
                union select order_id from refunds where id >= ? and id < ?
                union select order_id from chargebacks where id >= ? and id < ?) as moved""";

    private static final String SAVE = """
            insert into ledger_copy (copied_from) values (?)
            on conflict (is_only_row) do update set copied_from = excluded.copied_from""";

    /** Returns whether every payment with a movement since that time is queued or booked. */
    boolean hasReached(Instant time) throws SQLException {
        return Sql.select(database, PROGRESS, row -> row.time("copied_from")).stream()
                .anyMatch(it -> !it.isAfter(time));
    }

    void step() throws SQLException {
        Sql.transact(database, transaction -> {
            Ledger.lock(transaction);
            Instant end = copiedFrom(transaction);
            UUID endId = firstId(end);
            Instant start = Sql.select(transaction, STEP, row -> row.time("time"), end, endId, endId)
                    .getFirst()
                    .truncatedTo(ChronoUnit.MILLIS);
            // Refunds without a time, whose IDs begin with zero, are copied together with their sales.
            UUID startId = firstId(start.equals(Instant.EPOCH) ? start.plusMillis(1) : start);
            Sql.select(transaction, QUEUE, _ -> true, start, end, startId, endId, startId, endId);
            return Sql.update(transaction, SAVE, start);
        });
    }

    private static Instant copiedFrom(Connection transaction) throws SQLException {
        return Sql.select(transaction, PROGRESS, row -> row.time("copied_from")).stream()
                .findFirst()
                .orElse(NOT_BEGUN);
    }

    /** The ID of a refund or a chargeback begins with the millisecond of its time. */
    private static UUID firstId(Instant time) {
        return new UUID(time.toEpochMilli() << 16, 0);
    }
}
