package dev.warren.internal.health;

import dev.warren.internal.health.Declared.Kind;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The statements for {@code warren_instances}. The caller owns the transaction. */
record InstanceRows(Participant service, UUID instance) {

    /** Three missed heartbeats. The rule on {@code ordered_types} has the same time. */
    static final Duration SILENCE = Duration.ofSeconds(30);

    private static final String SELECT =
            "select id, declared, seen_at, is_stopped, removed_before from /*warren.*/warren_instances where service = ?";

    /** Earlier releases record only their handlers, and half as often. */
    private static final String SUBSCRIPTIONS = """
            select handler, type, watched_queue, seen_at, max(seen_at) over () as latest
            from /*warren.*/warren_subscriptions where service = ?""";

    private static final String QUEUES = "select queue from /*warren.*/warren_queues where service = ?";

    /** The kinds that decide which messages are copied to a handler's queue. */
    private static final Set<Kind> ROUTING = Set.of(Kind.HANDLER, Kind.CATCH_UP, Kind.SOURCE);

    /**
     * A row outlasts its removal, so that its subscriptions are not taken for those of an earlier release. It stays for
     * as long as one of its handlers is {@linkplain Peers#queued queued}.
     */
    private static final String WRITE = """
            with own as (
                insert into /*warren.*/warren_instances as stored values (?, ?, ?, now(), ?, ?)
                on conflict (service, id) do update set
                    declared = excluded.declared, seen_at = excluded.seen_at, is_stopped = excluded.is_stopped,
                    removed_before = greatest(stored.removed_before, excluded.removed_before)
                returning *)
            delete from /*warren.*/warren_instances where id in (
                select other.id from /*warren.*/warren_instances as other join own using (service)
                where other.id <> own.id and other.seen_at < now() - interval '2 minutes'
                  and other.removed_before <= own.removed_before
                  and (other.seen_at < own.removed_before or other.declared <@ own.declared)
                  and not (other.declared && ?::text[])
                for update of other skip locked)""";

    private record Instance(
            boolean isOwn, List<Declared> declared, Instant seenAt, boolean isRunning, Instant removedBefore) {

        /** Named handlers take over from a stopped unnamed one, unless they have run beside it. */
        boolean isReplaced(Declared handler, Set<Declared> own) {
            return !isRunning
                    && handler.kind() == Kind.HANDLER
                    && handler.name().isEmpty()
                    && own.stream()
                            .filter(it -> it.kind() == Kind.HANDLER && it.type().equals(handler.type()))
                            .anyMatch(it -> declared.stream().noneMatch(it::isSameHandler));
        }
    }

    void write(Connection transaction, Peers peers, boolean isStopped) throws SQLException {
        var declared = Sql.array("text", peers.own(), Declared::text);
        var queued = Sql.array("text", peers.queued(), Declared::text);
        Sql.update(transaction, WRITE, service.name(), instance, declared, isStopped, peers.removedBefore(), queued);
    }

    /** @param present by which an instance is judged to be running */
    Peers read(Connection transaction, Set<Declared> own, Instant present, Instant removedBefore) throws SQLException {
        List<Instance> recorded = Sql.select(transaction, SELECT, row -> recorded(row, present), service.name());
        Instant removed = Stream.concat(
                        Stream.of(removedBefore), recorded.stream().map(Instance::removedBefore))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        var all = new ArrayList<>(recorded);
        Sql.select(transaction, SUBSCRIPTIONS, row -> ofEarlierRelease(row, recorded, present), service.name())
                .forEach(all::addAll);
        var running = new HashSet<Declared>();
        var lacking = new HashSet<Declared>();
        for (Instance it : all) {
            if (!it.isOwn() && (it.isRunning() || it.seenAt().isAfter(removed))) {
                it.declared().stream().filter(one -> !it.isReplaced(one, own)).forEach(lacking::add);
                running.addAll(it.isRunning() ? it.declared() : List.of());
            }
        }
        lacking.removeAll(own);
        return new Peers(own, Set.copyOf(running), Set.copyOf(lacking), removed, queued(transaction, recorded, own));
    }

    /** A long absence does not prove that a handler was removed, but the deletion of its queue does. */
    private Set<Declared> queued(Connection transaction, List<Instance> recorded, Set<Declared> own)
            throws SQLException {
        var latest = new HashMap<String, Instance>();
        recorded.stream()
                .filter(it -> !it.isOwn())
                .sorted(Comparator.comparing(Instance::seenAt))
                .forEach(it -> namedHandlers(it.declared()).forEach(name -> latest.put(name, it)));
        namedHandlers(own).forEach(latest::remove);
        if (latest.isEmpty()) {
            return Set.of();
        }
        List<String> queues = Sql.select(transaction, QUEUES, row -> row.text("queue"), service.name());
        var queued = new HashSet<Declared>();
        latest.forEach((name, last) -> {
            String queue = service.handlerQueue(name);
            List<Declared> routing = last.declared().stream()
                    .filter(it -> ROUTING.contains(it.kind()) && it.name().equals(name))
                    .toList();
            // A handler that has moved to its own existing queues may have left this one behind.
            if (queues.contains(queue)
                    && routing.stream().anyMatch(it -> it.queue().equals(queue))) {
                queued.addAll(routing);
            }
        });
        return Set.copyOf(queued);
    }

    private static Stream<String> namedHandlers(Collection<Declared> declared) {
        return declared.stream()
                .filter(it -> it.kind() == Kind.HANDLER && !it.name().isEmpty())
                .map(Declared::name);
    }

    List<Set<Declared>> readRunning(Connection transaction, Instant present) throws SQLException {
        return Sql.select(transaction, SELECT, row -> recorded(row, present), service.name()).stream()
                .filter(it -> it.isRunning() && !it.isOwn())
                .map(it -> Set.copyOf(it.declared()))
                .toList();
    }

    /** A subscription outlasts the rows of its instances, but a handler that gets only plain messages has none. */
    Set<Declared> readKnownHandlers(Connection transaction) throws SQLException {
        var handlers = new HashSet<Declared>(Sql.select(
                transaction,
                SUBSCRIPTIONS,
                row -> new Declared(Kind.HANDLER, row.text("handler"), row.text("type"), ""),
                service.name()));
        List<Instance> recorded = Sql.select(transaction, SELECT, row -> recorded(row, Instant.EPOCH), service.name());
        for (Instance one : recorded) {
            one.declared().stream().filter(it -> it.kind() == Kind.HANDLER).forEach(handlers::add);
        }
        return handlers;
    }

    private Instance recorded(Row row, Instant present) throws SQLException {
        return new Instance(
                row.id("id").equals(instance),
                Stream.of((String[]) row.columns().getArray("declared").getArray())
                        .flatMap(Declared::parse)
                        .toList(),
                row.time("seen_at"),
                !row.flag("is_stopped") && row.time("seen_at").isAfter(present.minus(SILENCE)),
                row.time("removed_before"));
    }

    private List<Instance> ofEarlierRelease(Row row, List<Instance> recorded, Instant present) throws SQLException {
        String name = row.text("handler");
        String queue = Objects.requireNonNullElse(
                row.text("watched_queue"), name.isEmpty() ? service.queue() : service.handlerQueue(name));
        var handler = new Declared(Kind.HANDLER, name, row.text("type"), queue);
        Instant seenAt = row.time("seen_at");
        boolean isRecorded = recorded.stream()
                .anyMatch(it -> it.seenAt().plus(SILENCE).isAfter(seenAt)
                        && it.declared().stream().anyMatch(handler::isSameHandler));
        if (isRecorded || seenAt.plus(InstanceDeclarations.REMOVED_AFTER).isBefore(row.time("latest"))) {
            return List.of();
        }
        // Its stop is not recorded, so only a recovery takes it for running.
        var subscriber = new Declared(Kind.SUBSCRIBER, name, handler.type(), queue);
        boolean isRecent = seenAt.isAfter(present.minus(SILENCE.multipliedBy(2)));
        return List.of(
                new Instance(false, List.of(handler), seenAt, false, Instant.EPOCH),
                new Instance(false, List.of(subscriber), seenAt, isRecent, Instant.EPOCH));
    }
}
