package dev.warren.messaging.ordering;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Participant;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.ordering.Predecessors.Predecessor;
import dev.warren.messaging.outbox.WireProperties;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Holds events back until their predecessors are handled or discarded, and then sends them to the service's queue again. Stateless; the caller
 * owns the transaction, which reads what is committed.
 */
@API(status = INTERNAL)
public record Turns(Participant participant) {

    /** For so long every inbox remembers. */
    private static final Duration REMEMBERED = Duration.ofDays(8);

    /** Whoever finishes an event and whoever begins to wait for it take turns: neither would see the other. Few locks, in one order. */
    private static final String LOCK = """
            select pg_advisory_xact_lock('held_events'::regclass::oid::int, share)
            from (select distinct hashtext(id) & 1023 as share from unnest(?::text[]) as id order by 1) as shares""";

    private static final String STANDING = """
            select named as id, case
                when exists (select from inbox where message_id = named) then 'DONE'
                when exists (select from held_events where message_id = named::text)
                  or exists (select from dead_letters where message_id = named::text and status in ('PARKED', 'REDRIVEN')) then 'STUCK'
                when exists (select from dead_letters where message_id = named::text) then 'DONE'
                else 'UNSEEN' end as standing
            from unnest(?::uuid[]) as named""";

    private static final String HOLD = """
            insert into held_events values (?, ?, ?, ?, ?) on conflict (message_id) do update set waits_for = excluded.waits_for""";

    /** With a stretch of those behind them: one way over the broker for each would never catch up with a busy subject. */
    private static final String RELEASE = """
            with recursive line as (
                select message_id, 1 as place, octet_length(body) as bytes from held_events where waits_for = any(?)
                union all
                select behind.message_id, place + 1, bytes + octet_length(body)
                from line join held_events as behind on behind.waits_for = line.message_id
                where place < 100 and bytes + octet_length(body) < 32768),
            released as (
                delete from held_events using line where held_events.message_id = line.message_id returning place, properties, body)
            select properties, body from released order by place""";

    private enum Standing {
        DONE,
        STUCK,
        UNSEEN
    }

    /**
     * What became of a batch.
     *
     * @param released for the outbox
     */
    public record Admission(Set<UUID> held, List<Message> released) {}

    /**
     * Holds those back whose turn has not come. The caller handles all others in this transaction, in their order, or rolls it back.
     *
     * @param batch by id, in the order of arrival; none was handled before
     */
    public Admission admit(Connection transaction, Map<UUID, Delivery> batch, Instant now) throws SQLException {
        Map<String, Instant> since = types(transaction);
        var awaited = new HashMap<UUID, Predecessor>();
        batch.forEach((id, delivery) -> Predecessors.last(delivery.properties(), since.keySet())
                .filter(it -> since.containsKey(delivery.properties().getType()))
                .ifPresent(it -> awaited.put(id, it)));
        var named = awaited.values().stream().map(Predecessor::id).toList();
        lock(transaction, Stream.concat(batch.keySet().stream(), named.stream()).toList());
        var standing = new HashMap<UUID, Standing>();
        Sql.select(
                        transaction,
                        STANDING,
                        row -> Map.entry(row.id("id"), row.constant(Standing.class, "standing")),
                        Sql.ids(named))
                .forEach(it -> standing.put(it.getKey(), it.getValue()));
        // The inbox has the whole batch already.
        batch.keySet().forEach(id -> standing.put(id, Standing.STUCK));

        var held = new HashSet<UUID>();
        for (var event : batch.entrySet()) {
            var before = awaited.get(event.getKey());
            if (before != null && isToCome(before, standing.getOrDefault(before.id(), Standing.UNSEEN), since, now)) {
                var delivery = event.getValue();
                Sql.update(
                        transaction,
                        HOLD,
                        event.getKey().toString(),
                        before.id().toString(),
                        now,
                        WireProperties.write(delivery.properties()),
                        delivery.body());
                held.add(event.getKey());
            } else {
                standing.put(event.getKey(), Standing.DONE);
            }
        }
        return new Admission(
                held,
                successors(
                        transaction,
                        batch.keySet().stream().filter(id -> !held.contains(id)).toList()));
    }

    private static boolean isToCome(Predecessor event, Standing standing, Map<String, Instant> since, Instant now) {
        return switch (standing) {
            case DONE -> false;
            case STUCK -> true;
            // Unless the queue was not there for it, or the inbox may have forgotten it.
            case UNSEEN ->
                !event.publishedAt().isBefore(since.getOrDefault(event.type(), now))
                        && event.publishedAt().isAfter(now.minus(REMEMBERED));
        };
    }

    /** Takes those that wait for these ids, for the outbox. */
    public List<Message> release(Connection transaction, Collection<?> done) throws SQLException {
        lock(transaction, done);
        return successors(transaction, done);
    }

    private static void lock(Connection transaction, Collection<?> ids) throws SQLException {
        Sql.select(transaction, LOCK, row -> true, Sql.array("text", ids, Object::toString));
    }

    private List<Message> successors(Connection transaction, Collection<?> done) throws SQLException {
        return Sql.selectBytes(
                transaction,
                RELEASE,
                0,
                row -> new Message(
                        UUID.randomUUID(),
                        participant.ownExchange(),
                        participant.queue(),
                        WireProperties.read(row.bytes("properties")),
                        row.bytes("body")),
                Sql.array("text", done, Object::toString));
    }

    /** The types that are handled in order, and since when. */
    public static Map<String, Instant> types(Connection connection) throws SQLException {
        return Sql.select(
                        connection,
                        "select * from ordered_types",
                        row -> Map.entry(row.text("type"), row.time("since")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
