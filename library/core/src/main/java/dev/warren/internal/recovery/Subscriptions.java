package dev.warren.internal.recovery;

import dev.warren.internal.consume.Recipient;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of one service in {@code warren_subscriptions}, as they were read. */
record Subscriptions(List<Stored> rows) {

    record Stored(
            String handler,
            String type,
            Instant since,
            Instant seenAt,

            @Nullable String watchedQueue) {

        Subscriber subscriber(Participant service) {
            var recipient = new Recipient(service, handler.isEmpty() ? null : handler);
            return new Subscriber(recipient, type, watchedQueue == null ? service.queue() : watchedQueue);
        }

        boolean isOf(Subscriber subscriber) {
            return handler.equals(subscriber.handler()) && type.equals(subscriber.type());
        }
    }

    private static final String REGISTER = """
            insert into /*warren.*/warren_subscriptions (service, handler, type, watched_queue, since, seen_at)
            select ?, *, ?, now() from unnest(?::text[], ?::text[], ?::text[])
            on conflict (service, handler, type) do update set
                seen_at = excluded.seen_at, watched_queue = excluded.watched_queue where ?""";

    /**
     * A gap counts the events of a long absence, but does not deliver them. The time during an open gap is no absence,
     * because {@code complete_until} does not advance then.
     */
    private static final String RETURN = """
            with returned as (
                update /*warren.*/warren_subscriptions as it
                set returned_at = now(), since = case when seen_at < complete_until then ? else since end
                from /*warren.*/warren_markers as marker
                where it.service = ? and marker.service = it.service and seen_at < checked_at
                  and handler || ' ' || type = any(?) returning seen_at - interval '1 hour' as at)
            update /*warren.*/warren_markers set complete_until = least(complete_until, (select min(at) from returned))
            where service = ?""";

    static Subscriptions read(Connection connection, String service) throws SQLException {
        return new Subscriptions(Sql.select(
                connection,
                "select handler, type, since, seen_at, watched_queue from /*warren.*/warren_subscriptions where service = ?",
                row -> new Stored(
                        row.text("handler"),
                        row.text("type"),
                        row.time("since"),
                        row.time("seen_at"),
                        row.text("watched_queue")),
                service));
    }

    /** @param watched the queues that have a witness, or null if the broker was not asked */
    static void register(
            Connection transaction,
            String service,
            List<Subscriber> subscribers,
            Instant startedAt,
            @Nullable Set<String> watched)
            throws SQLException {
        Sql.update(
                transaction,
                REGISTER,
                service,
                startedAt,
                Sql.array("text", subscribers, Subscriber::handler),
                Sql.array("text", subscribers, Subscriber::type),
                Sql.array(
                        "text", subscribers, it -> watched != null && watched.contains(it.queue()) ? it.queue() : null),
                watched != null);
    }

    Optional<Instant> since(Subscriber subscriber) {
        return rows.stream().filter(it -> it.isOf(subscriber)).findAny().map(Stored::since);
    }

    /** At the start of an instance, notes those of its handlers that the last exchange of the markers has lacked. */
    static void noteReturns(Connection transaction, String service, List<Subscriber> subscribers, Instant startedAt)
            throws SQLException {
        var names = Sql.array("text", subscribers, it -> it.handler() + " " + it.type());
        Sql.update(transaction, RETURN, startedAt, service, names, service);
    }

    static boolean hasReturned(Connection transaction, String service, Set<String> queues, Instant since)
            throws SQLException {
        String select =
                "select from /*warren.*/warren_subscriptions where service = ? and watched_queue = any(?) and returned_at > ?";
        return !queues.isEmpty()
                && !Sql.select(transaction, select, row -> true, service, Sql.array("text", queues, it -> it), since)
                        .isEmpty();
    }

    Set<String> watchedQueues(List<Subscriber> subscribers) {
        return rows.stream()
                .filter(it -> subscribers.stream().anyMatch(it::isOf))
                .flatMap(it -> Stream.ofNullable(it.watchedQueue()))
                .collect(Collectors.toSet());
    }

    /** Returns the checked queues whose witness is gone, and the queues to which their handlers have moved. */
    Set<String> lost(List<Subscriber> subscribers, Set<String> checked, Set<String> watched) {
        var lost = new HashSet<String>();
        for (Stored row : rows) {
            String queue = row.watchedQueue();
            if (queue != null && checked.contains(queue) && !watched.contains(queue)) {
                lost.add(queue);
                subscribers.stream().filter(row::isOf).forEach(it -> lost.add(it.queue()));
            }
        }
        return lost;
    }

    /** Returns whether an instance without handlers must wait for those that have some, even if none is running. */
    boolean isLeftToOthers(RecoveryContext context) {
        return context.subscribers().isEmpty()
                && !otherThan(List.of(), context.clock().instant().minus(context.memory()))
                        .isEmpty();
    }

    /** Returns the rows of other releases that have run since a time. */
    List<Stored> otherThan(List<Subscriber> subscribers, Instant seenSince) {
        return rows.stream()
                .filter(it ->
                        !it.seenAt().isBefore(seenSince) && subscribers.stream().noneMatch(it::isOf))
                .toList();
    }
}
