package dev.warren.messaging.ordering;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Participant;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.inbox.Inbox;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.ordering.Predecessors.Predecessor;
import dev.warren.messaging.outbox.WireProperties;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Holds events back until their predecessors are handled or discarded, and then sends them to the service's queue again. Stateless; the caller
 * owns the transaction, which reads what is committed.
 *
 * @param handler the named handler whose order this is, or null for the service's unnamed handlers
 */
@API(status = INTERNAL)
public record Turns(Participant participant, @Nullable String handler) {

    public Turns(Participant participant) {
        this(participant, null);
    }

    /** For so long every inbox remembers. */
    private static final Duration REMEMBERED = Duration.ofDays(8);

    /** Whoever finishes an event and whoever begins to wait for it take turns: neither would see the other. Few locks, in one order. */
    private static final String LOCK = """
            select pg_advisory_xact_lock(/*warren.*/'held_events'::regclass::oid::int, share)
            from (select distinct hashtext(id) & 1023 as share from unnest(?::text[]) as id order by 1) as shares""";

    private static final String STANDING = """
            with letters as (
                select status from /*warren.*/dead_letters
                where message_id = ? and case when starts_with(handler, ?) then handler = ? else ? end)
            select case
                when exists (select from /*warren.*/inbox where message_id = named) then 'DONE'
                when exists (select from /*warren.*/held_events where message_id = named::text)
                  or exists (select from letters where status in ('PARKED', 'REDRIVEN')) then 'STUCK'
                when exists (select from letters) then 'DONE'
                else 'UNSEEN' end as standing
            from (values (?::uuid)) as event (named)""";

    private static final String HOLD = """
            insert into /*warren.*/held_events values (?, ?, ?, ?, ?) on conflict (message_id) do update set waits_for = excluded.waits_for""";

    /** With a stretch of those behind them: one way over the broker for each would never catch up with a busy subject. */
    private static final String RELEASE = """
            with recursive line as (
                select message_id, 1 as place, octet_length(body) as bytes from /*warren.*/held_events where waits_for = any(?)
                union all
                select behind.message_id, place + 1, bytes + octet_length(body)
                from line join /*warren.*/held_events as behind on behind.waits_for = line.message_id
                where place < 100 and bytes + octet_length(body) < 32768),
            released as (
                delete from /*warren.*/held_events using line where held_events.message_id = line.message_id returning place, properties, body)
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
     * Holds back the events of a batch whose turn has not come, and releases the successors of the others.
     *
     * @deprecated use {@link #hold} and {@link #release}, which keep no lock while a handler runs
     */
    @Deprecated
    public Admission admit(Connection transaction, Map<UUID, Delivery> batch, Instant now) throws SQLException {
        var inbox = new Inbox();
        var held = new HashSet<UUID>();
        var admitted = new ArrayList<UUID>();
        // The caller has put the whole batch into the inbox, but an event counts as handled only after its predecessor.
        inbox.remove(transaction, batch.keySet());
        for (var event : batch.entrySet()) {
            if (hold(transaction, event.getKey(), event.getValue(), now)) {
                held.add(event.getKey());
            } else {
                inbox.insert(transaction, List.of(event.getKey()), now);
                admitted.add(event.getKey());
            }
        }
        return new Admission(held, release(transaction, admitted));
    }

    /**
     * Stores an event whose predecessor is not finished. The caller then commits without handling it.
     *
     * @return false if it is the event's turn
     */
    public boolean hold(Connection transaction, UUID id, Delivery delivery, Instant now) throws SQLException {
        Map<String, Instant> since = orderedTypes(transaction);
        var before = Predecessors.last(delivery.properties(), since.keySet())
                .filter(it -> since.containsKey(delivery.properties().getType()))
                .orElse(null);
        // The first check takes no lock: the transaction would keep it for as long as the handler runs.
        if (before == null || !isToCome(before, standing(transaction, before), since, now)) {
            return false;
        }
        UUID awaited = recipient().inboxId(before.id());
        var unlocked = transaction.setSavepoint();
        lock(transaction, List.of(awaited));
        if (!isToCome(before, standing(transaction, before), since, now)) {
            transaction.rollback(unlocked);
            return false;
        }
        Sql.update(
                transaction,
                HOLD,
                recipient().inboxId(id).toString(),
                awaited.toString(),
                now,
                WireProperties.write(recipient().address(delivery.properties())),
                delivery.body());
        return true;
    }

    private Standing standing(Connection transaction, Predecessor event) throws SQLException {
        return Sql.select(
                        transaction,
                        STANDING,
                        row -> row.constant(Standing.class, "standing"),
                        event.id().toString(),
                        Recipient.labelPrefix(participant),
                        recipient().label(),
                        handler == null,
                        recipient().inboxId(event.id()))
                .getFirst();
    }

    private Recipient recipient() {
        return new Recipient(participant, handler);
    }

    /** The row of {@code ordered_types} that says that this handler consumes a type in order. */
    public String orderedType(String type) {
        return handler == null ? type : handler + " " + type;
    }

    private Map<String, Instant> orderedTypes(Connection transaction) throws SQLException {
        var own = new HashMap<String, Instant>();
        types(transaction).forEach((row, since) -> {
            String type = row.substring(row.indexOf(' ') + 1);
            if (row.equals(orderedType(type))) {
                own.put(type, since);
            }
        });
        return own;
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

    /** Takes those that wait for these message ids, for the outbox. Call it last: it locks until the commit. */
    public List<Message> release(Connection transaction, Collection<?> done) throws SQLException {
        var awaited = done.stream()
                .map(Object::toString)
                // The id of a dead letter may be any text.
                .filter(Predecessors::isId)
                .map(id -> recipient().inboxId(UUID.fromString(id)))
                .toList();
        lock(transaction, awaited);
        return successors(transaction, awaited);
    }

    private static void lock(Connection transaction, Collection<?> ids) throws SQLException {
        Sql.select(transaction, LOCK, row -> true, Sql.array("text", ids, Object::toString));
    }

    private List<Message> successors(Connection transaction, Collection<?> done) throws SQLException {
        return Sql.selectBytes(
                transaction,
                RELEASE,
                0,
                row -> {
                    var properties = WireProperties.read(row.bytes("properties"));
                    String queue = recipient().queue(properties.getType());
                    return new Message(
                            UUID.randomUUID(), participant.ownExchange(), queue, properties, row.bytes("body"));
                },
                Sql.array("text", done, Object::toString));
    }

    /** The types that are handled in order, and since when. */
    public static Map<String, Instant> types(Connection connection) throws SQLException {
        return Sql.select(
                        connection,
                        "select * from /*warren.*/ordered_types",
                        row -> Map.entry(row.text("type"), row.time("since")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
