package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.connections.Pipeline;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.consume.Predecessors.Predecessor;
import dev.warren.internal.events.Message;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.jdbc.Guests;
import dev.warren.internal.jdbc.OriginalNames;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds events back until their predecessors are handled or discarded, and then sends them to the service's queue again. Stateless; the caller
 * owns the transaction, which reads what is committed.
 *
 * @param handler the named handler whose order this is, or null for the service's unnamed handlers
 */
public record Resequencer(Participant participant, @Nullable String handler) {

    public Resequencer(Participant participant) {
        this(participant, null);
    }

    /** For so long every inbox remembers. */
    public static final Duration REMEMBERED = Duration.ofDays(8);

    /** When the predecessor of an event left the table, in epoch milliseconds. It was not missing then, whatever its age. */
    private static final String PREDECESSOR_SEEN = "warren-predecessor-seen";

    /**
     * Serializes the transaction that finishes an event and one that begins to wait for it, because neither would see
     * the other. It takes few locks, always in the same order.
     */
    private static final String LOCK = """
            select pg_advisory_xact_lock(/*warren.*/'held_events'::regclass::oid::int, share)""";

    private static final String SHARES =
            " from (select distinct hashtext(id) & 1023 as share from unnest(?::text[]) as id order by 1) as shares";

    private static final String STANDING = """
            with letters as (
                select status, properties from /*warren.*/dead_letters
                where message_id = ? and case when starts_with(handler, ?) then handler = ? else ? and not exists (
                    select from /*warren.*/warren_services
                    where %s = split_part(handler, '/', 1) and warren_services.name <> ?) end)
            select case
                when exists (select from /*warren.*/inbox where message_id = named and isfinite(handled_at)) then 'DONE'
                when exists (select from /*warren.*/held_events where message_id = named::text)
                  or exists (select from letters where status in ('PARKED', 'REDRIVEN')) then 'STUCK'
                when exists (select from letters) then 'DISCARDED'
                -- It is retried or postponed, perhaps since before a release that knows its version.
                when exists (select from /*warren.*/warren_waiting_events where scope = ? and message_id = ?) then 'STUCK'
                else 'UNSEEN' end as standing, (select properties from letters limit 1)
            from (values (?::uuid)) as event (named)""".formatted(OriginalNames.SQL);

    /** A predecessor of an ordered type has waited for all before it. The server plans a query with arrays anew each time. */
    private static final String ONE_READY = """
            select from /*warren.*/inbox, /*warren.*/ordered_types
            where message_id = ? and isfinite(handled_at) and type = ?""";

    private static final String MANY_READY = """
            select id from unnest(?::uuid[], ?::uuid[], ?::text[]) as event (id, predecessor, type)
            where (select isfinite(handled_at) from /*warren.*/inbox where message_id = predecessor)
              and type in (select type from /*warren.*/ordered_types)""";

    /** Two statements, because the second must see what was committed while the first waited. */
    private static final String LOCK_ONE = """
            select pg_advisory_xact_lock(/*warren.*/'held_events'::regclass::oid::int, hashtext(?) & 1023)""";

    private static final String ONE_AWAITED = "select from /*warren.*/held_events where waits_for = ? limit 1";
    private static final String ANY_AWAITED = "select from /*warren.*/held_events where waits_for = any(?) limit 1";

    private static final String HOLD = """
            insert into /*warren.*/held_events values (?, ?, ?, ?, ?) on conflict (message_id) do update set waits_for = excluded.waits_for""";

    /**
     * With a stretch of those behind them: one way over the broker for each would never catch up with a busy subject.
     * Several instances would each get a part of the stretch and hold it again, so they get one event at a time.
     */
    private static final String RELEASE = """
            with recursive line as (
                select message_id, 1 as place, octet_length(body) as bytes from /*warren.*/held_events where waits_for = any(?)
                union all
                select behind.message_id, place + 1, bytes + octet_length(body)
                from line join /*warren.*/held_events as behind on behind.waits_for = line.message_id
                where place < 100 and bytes + octet_length(body) < 32768 and not %s),
            released as (
                delete from /*warren.*/held_events using line where held_events.message_id = line.message_id returning place, line.message_id, properties, body),
            -- A saga's deadline waits for a held event, which can now fail before the saga sees it. The event returns only
            -- after the commit, which the margin covers. The wait ends earlier if the saga handles or parks the event.
            returned as (
                update /*warren.*/warren_returning_messages set returns_at = clock_timestamp() + interval '30 seconds'
                where inbox_id = any(array(select message_id::uuid from released)))
            select place, message_id, properties, body, now() from released order by place""".formatted(InstanceDeclarations.IS_SHARED);

    /** @param letter the properties of the event's dead letter, if it is discarded */
    private record Found(Standing standing, @Nullable BasicProperties letter) {}

    private record Released(String id, Instant at, Message message) {}

    private enum Standing {
        DONE,
        DISCARDED,
        STUCK,
        UNSEEN
    }

    /**
     * Stores an event whose predecessor is not finished. The caller then commits without handling it.
     *
     * @return false if it is the event's turn
     */
    public boolean hold(Connection transaction, UUID id, Delivery delivery, Instant now) throws SQLException {
        Map<String, Instant> since = orderedTypes(types(transaction));
        // The first check takes no lock: the transaction would keep it for as long as the handler runs.
        Predecessor before = awaited(transaction, delivery.properties(), since, it -> false, now);
        while (before != null) {
            var unlocked = transaction.setSavepoint();
            lock(transaction, List.of(recipient().inboxId(before.id())));
            Predecessor locked = before;
            before = awaited(transaction, delivery.properties(), since, it -> false, now);
            if (locked.equals(before)) {
                store(transaction, id, locked, delivery, now);
                return true;
            }
            transaction.rollback(unlocked);
        }
        return false;
    }

    /** Returns the event to wait for, or null. One that was discarded before its turn passes its own wait on. */
    private @Nullable Predecessor awaited(
            Connection transaction,
            BasicProperties event,
            Map<String, Instant> since,
            Predicate<UUID> isPending,
            Instant now)
            throws SQLException {
        // An edit of a dead letter can create a cycle.
        var passed = new HashSet<Predecessor>();
        for (BasicProperties next = event; next != null; ) {
            Predecessor before = predecessor(next, since).filter(passed::add).orElse(null);
            if (before == null) {
                break;
            }
            Found found = find(transaction, before, next);
            if (found.standing() == Standing.STUCK
                    || isPending.test(recipient().inboxId(before.id()))
                    || (found.standing() == Standing.UNSEEN
                            && mayStillArrive(before, next, since, now)
                            && !mayBeForgotten(transaction, before, next, now))) {
                return before;
            }
            next = found.letter();
        }
        return null;
    }

    /**
     * Like {@link #hold}, for a caller that has {@linkplain #lock locked} the event's predecessors.
     *
     * @param types from {@link #types}
     * @param isPending whether an id is in the inbox only as an undecided part of the caller's batch
     */
    public boolean holdLocked(
            Connection transaction,
            UUID id,
            Delivery delivery,
            Map<String, Instant> types,
            Predicate<UUID> isPending,
            Instant now)
            throws SQLException {
        // The event before a discarded one is not locked. If it is handled just now, the sweep releases this one.
        Predecessor before = awaited(transaction, delivery.properties(), orderedTypes(types), isPending, now);
        if (before != null) {
            store(transaction, id, before, delivery, now);
        }
        return before != null;
    }

    private void store(Connection transaction, UUID id, Predecessor awaited, Delivery delivery, Instant now)
            throws SQLException {
        // With its first route, by which an instance that lacks the type knows to leave it to another one.
        var properties = FailedMessages.forwarded(recipient(), participant.queue(), delivery)
                .properties();
        if (!Predecessors.ids(properties).contains(awaited.id())) {
            properties = Predecessors.replaceLast(properties, awaited);
        }
        new WaitingEvents(recipient()).add(transaction, id, properties, now);
        Sql.defer(
                transaction,
                HOLD,
                recipient().inboxId(id).toString(),
                recipient().inboxId(awaited.id()).toString(),
                now,
                WireProperties.write(properties),
                delivery.body());
    }

    /**
     * Returns those events whose turn has certainly come, in one round trip and without a lock. For the others, call
     * {@link #hold}.
     */
    public Set<UUID> ready(Connection transaction, Map<UUID, BasicProperties> events) throws SQLException {
        var ready = new HashSet<UUID>();
        var following = new ArrayList<Map.Entry<UUID, Predecessor>>();
        events.forEach((id, properties) -> Predecessors.last(properties)
                .ifPresentOrElse(it -> following.add(Map.entry(id, it)), () -> ready.add(id)));
        if (following.size() == 1) {
            Predecessor last = following.getFirst().getValue();
            ready.addAll(Sql.select(
                    transaction,
                    ONE_READY,
                    row -> following.getFirst().getKey(),
                    recipient().inboxId(last.id()),
                    orderedType(last.type())));
        } else if (!following.isEmpty()) {
            ready.addAll(Sql.select(
                    transaction,
                    MANY_READY,
                    row -> row.id("id"),
                    Sql.array("uuid", following, Map.Entry::getKey),
                    Sql.array(
                            "uuid",
                            following,
                            it -> recipient().inboxId(it.getValue().id())),
                    Sql.array("text", following, it -> orderedType(it.getValue().type()))));
        }
        return ready;
    }

    /** Returns the last predecessor of an ordered type, which has waited for all before it. */
    static Optional<Predecessor> predecessor(BasicProperties properties, Map<String, Instant> since) {
        return Predecessors.ofTypes(properties, since.keySet())
                .reduce((older, newer) -> newer)
                .filter(it -> since.containsKey(properties.getType()));
    }

    boolean isStuck(Connection transaction, Predecessor event, BasicProperties successor) throws SQLException {
        return find(transaction, event, successor).standing() == Standing.STUCK;
    }

    private Found find(Connection transaction, Predecessor event, BasicProperties successor) throws SQLException {
        return Sql.select(
                        transaction,
                        STANDING,
                        row -> {
                            var standing = row.constant(Standing.class, "standing");
                            return new Found(
                                    standing,
                                    standing == Standing.DISCARDED
                                            ? WireProperties.read(row.bytes("properties"))
                                            : null);
                        },
                        event.id().toString(),
                        Recipient.labelPrefix(participant),
                        recipient().label(),
                        handler == null,
                        participant.name(),
                        new WaitingEvents(recipient()).scope(successor),
                        event.id(),
                        recipient().inboxId(event.id()))
                .getFirst();
    }

    private Recipient recipient() {
        return new Recipient(participant, handler);
    }

    /** Returns the row of {@code ordered_types} which records that this handler consumes a type in order. */
    public String orderedType(String type) {
        if (Guests.include(participant)) {
            return Recipient.labelPrefix(participant) + Objects.requireNonNullElse(handler, "") + " " + type;
        }
        return handler == null ? type : handler + " " + type;
    }

    /** Returns whether a row of {@code ordered_types} belongs to this service and not to one that shares its tables. */
    public boolean isOwnType(String row) {
        return Guests.include(participant) ? row.startsWith(Recipient.labelPrefix(participant)) : !row.contains("/");
    }

    Map<String, Instant> orderedTypes(Map<String, Instant> ofAllHandlers) {
        var own = new HashMap<String, Instant>();
        ofAllHandlers.forEach((row, since) -> {
            String type = row.substring(row.indexOf(' ') + 1);
            if (row.equals(orderedType(type))) {
                own.put(type, since);
            }
        });
        return own;
    }

    /** False if the queue was not there for the event. */
    static boolean mayStillArrive(
            Predecessor event, BasicProperties successor, Map<String, Instant> since, Instant now) {
        return Headers.of(successor).containsKey(PREDECESSOR_SEEN)
                || !event.publishedAt().isBefore(since.getOrDefault(event.type(), now));
    }

    /**
     * Returns whether an event may have been handled so long ago that its inbox row is deleted. The oldest row shows how
     * far the inbox reaches, whatever retention applied. The hour allows for the publisher's clock.
     */
    private static boolean mayBeForgotten(
            Connection transaction, Predecessor event, BasicProperties successor, Instant now) throws SQLException {
        Instant unhandledAt = Headers.of(successor).get(PREDECESSOR_SEEN) instanceof Long seen
                ? Instant.ofEpochMilli(seen)
                : event.publishedAt();
        String older = "select from /*warren.*/inbox where handled_at < ? order by handled_at limit 1";
        return unhandledAt.isBefore(now.minus(REMEMBERED))
                && Sql.select(transaction, older, row -> true, unhandledAt.minus(Duration.ofHours(1)))
                        .isEmpty();
    }

    /** Takes those that wait for these message ids, for the outbox. Call it last: it locks until the commit. */
    public List<Message> release(Connection transaction, Collection<?> done) throws SQLException {
        var awaited = done.stream()
                .map(Object::toString)
                // The id of a dead letter may be any text.
                .filter(Predecessors::isId)
                .map(id -> recipient().inboxId(UUID.fromString(id)))
                .toList();
        return releaseBehind(transaction, awaited);
    }

    /** Like {@link #release}, and stores them in the outbox. The caller sends them after the commit. */
    public List<Message> releaseToOutbox(Connection transaction, List<UUID> handled, Instant now) throws SQLException {
        List<Message> successors = handled.isEmpty() ? List.of() : release(transaction, handled);
        new Outbox().insert(transaction, successors, now);
        return successors;
    }

    /** Locks inbox ids until the commit. Call it once for all that the transaction will hold for or release. */
    public static void lock(Connection transaction, Collection<?> ids) throws SQLException {
        Sql.select(
                transaction, lockStatement(transaction, false), row -> true, Sql.array("text", ids, Object::toString));
    }

    private static String lockStatement(Connection transaction, boolean isOne) throws SQLException {
        String lease = TransactionLease.of(transaction).column();
        return isOne ? LOCK_ONE + lease : LOCK + lease + SHARES;
    }

    private static boolean lockAndFindAwaited(Connection transaction, Collection<?> ids) throws SQLException {
        boolean isOne = ids.size() == 1;
        Object value = isOne ? ids.iterator().next().toString() : Sql.array("text", ids, Object::toString);
        Connection pipelined = new Pipeline(transaction).connection();
        var unused = Sql.deferSelect(pipelined, lockStatement(transaction, isOne), row -> true, value);
        return !Sql.select(pipelined, isOne ? ONE_AWAITED : ANY_AWAITED, row -> true, value)
                .isEmpty();
    }

    List<Message> releaseBehind(Connection transaction, Collection<?> inboxIds) throws SQLException {
        if (!lockAndFindAwaited(transaction, inboxIds)) {
            return List.of();
        }
        List<Released> released = Sql.selectBytes(
                transaction,
                RELEASE,
                0,
                row -> {
                    var properties = WireProperties.read(row.bytes("properties"));
                    String queue = recipient().queue(properties.getType());
                    Instant now = row.time("now");
                    var sent = row.number("place") == 1 ? properties : withPredecessorSeen(properties, now);
                    var message =
                            new Message(UUID.randomUUID(), participant.ownExchange(), queue, sent, row.bytes("body"));
                    return new Released(row.text("message_id"), now, message);
                },
                Sql.array("text", inboxIds, Object::toString),
                participant.name(),
                Objects.requireNonNullElse(handler, ""));
        if (!released.isEmpty()) {
            restartWaitsBehind(transaction, released);
        }
        return released.stream().map(Released::message).toList();
    }

    /** Otherwise the rest of an old line would take the released events for missing ones, and overtake them. */
    private static void restartWaitsBehind(Connection transaction, List<Released> released) throws SQLException {
        Instant now = released.getFirst().at();
        for (var event :
                heldBehind(transaction, released.stream().map(Released::id).toList())) {
            replaceHeld(transaction, event.getKey(), withPredecessorSeen(event.getValue(), now));
        }
    }

    /** Returns the events that are held for these inbox ids, by their own. */
    static List<Map.Entry<String, BasicProperties>> heldBehind(Connection transaction, List<String> awaited)
            throws SQLException {
        return Sql.select(
                transaction,
                "select message_id, properties from /*warren.*/held_events where waits_for = any(?)",
                row -> Map.entry(row.text("message_id"), WireProperties.read(row.bytes("properties"))),
                Sql.array("text", awaited, it -> it));
    }

    static void replaceHeld(Connection transaction, String id, BasicProperties properties) throws SQLException {
        String update = "update /*warren.*/held_events set properties = ? where message_id = ?";
        Sql.update(transaction, update, WireProperties.write(properties), id);
    }

    static BasicProperties withPredecessorSeen(BasicProperties properties, Instant now) {
        return Headers.with(properties, PREDECESSOR_SEEN, now.toEpochMilli());
    }

    /** The types that are handled in order, and since when. */
    public static Map<String, Instant> types(Connection connection) throws SQLException {
        return Sql.select(
                        connection,
                        "select type, since from /*warren.*/ordered_types",
                        row -> Map.entry(row.text("type"), row.time("since")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
