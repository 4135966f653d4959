package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.Predecessors.Predecessor;
import dev.warren.internal.jdbc.AgedRows;
import dev.warren.messaging.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * The ordered events of one handler that were held or have failed. An event that never arrived does not name its own
 * predecessor, so only this record shows what its successors must still wait for. The caller owns the transaction.
 */
public record WaitingEvents(Recipient recipient) {

    private static final String IS_FINISHED = """
            (select true from /*warren.*/held_events where message_id = inbox_id::text) is null
            and (select true from /*warren.*/dead_letters as letter
                 where letter.message_id = warren_waiting_events.message_id::text
                   and status in ('PARKED', 'REDRIVEN') limit 1) is null""";

    /** A row must not outlast the inbox row that shows that its event is finished. */
    public static final AgedRows FORGOTTEN =
            AgedRows.deleted("/*warren.*/warren_waiting_events", "at", IS_FINISHED, Resequencer.REMEMBERED);

    private static final String ADD = """
            insert into /*warren.*/warren_waiting_events values (?, ?, ?, ?, ?)
            on conflict (scope, message_id) do update set at = excluded.at""";

    /** Ids are only roughly in commit order, so the links between held events come first. */
    private static final String LAST_BEFORE = """
            with recursive behind (id) as (
                select ?::text
                union
                select message_id from behind join /*warren.*/held_events on waits_for = id)
            select type, message_id from /*warren.*/warren_waiting_events as waiting
            where scope = ? and message_id < ? and inbox_id::text not in (table behind)
              and not exists (select from /*warren.*/inbox where inbox.message_id = inbox_id)
            order by exists (
                select from /*warren.*/held_events as next
                where waits_for = inbox_id::text and next.message_id not in (table behind)), message_id desc
            limit 1""";

    /** An event that was erased while it was held is skipped only when it has a successor to pass its wait on to. */
    private static final String COMPLETE_SKIP =
            "update /*warren.*/inbox set handled_at = ? where message_id = ?::uuid and not isfinite(handled_at)";

    public void add(Connection transaction, UUID id, BasicProperties event, Instant now) throws SQLException {
        // An unreadable message can state a type that the database would refuse.
        String type = String.valueOf(event.getType()).replaceAll("[^!-~]", "?");
        Sql.defer(transaction, ADD, scope(event), id, type, recipient.inboxId(id), now);
    }

    /** Makes the events that are held for a skipped one name the last unfinished event before it instead. */
    public void bypass(Connection transaction, UUID skipped, Instant now) throws SQLException {
        String awaited = recipient.inboxId(skipped).toString();
        Resequencer.lock(transaction, List.of(awaited));
        Sql.update(transaction, COMPLETE_SKIP, now, awaited);
        for (var successor : Resequencer.heldBehind(transaction, List.of(awaited))) {
            for (Predecessor earlier : Sql.select(
                    transaction,
                    LAST_BEFORE,
                    row -> new Predecessor(row.text("type"), row.id("message_id")),
                    awaited,
                    scope(successor.getValue()),
                    skipped)) {
                var properties = Predecessors.replaceLast(successor.getValue(), earlier);
                Resequencer.replaceHeld(
                        transaction, successor.getKey(), Resequencer.withPredecessorSeen(properties, now));
            }
        }
    }

    UUID scope(BasicProperties event) {
        String scope = String.join(
                " ",
                recipient.label(),
                Headers.text(event, "cloudEvents:source"),
                Headers.text(event, "cloudEvents:subject"));
        return UUID.nameUUIDFromBytes(scope.getBytes(StandardCharsets.UTF_8));
    }
}
