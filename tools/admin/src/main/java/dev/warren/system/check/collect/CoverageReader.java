package dev.warren.system.check.collect;

import dev.warren.system.check.collect.Coverage.Activity;
import dev.warren.system.check.collect.Coverage.History;
import dev.warren.system.check.collect.Coverage.Inbox;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a shop's {@link Coverage}.
 *
 * @param databases by service
 */
record CoverageReader(Map<String, Snapshot> databases) {

    private record Subscription(String type, Instant since) {}

    private record Changes(String service, String table, String order, String time) {}

    private static final List<Changes> CHANGES = List.of(
            new Changes("order-service", "orders", "id", "updated_at"),
            new Changes("order-service", "order_events", "order_id", "handled_at"),
            new Changes("user-service", "reservations", "order_id", "said_at"),
            new Changes("payment-service", "payments", "order_id", "updated_at"),
            new Changes("notification-service", "notifications", "order_id", "updated_at"));

    /** The retention settings are not known here. Anything older than the oldest row may have expired, after a day. */
    private static final String OLDEST_ROW = "select least(min(handled_at), now() - interval '1 day') from %s";

    private static final String FIRST_TIMELINE = """
            select count(*) from order_events
            where said and sequence = 1 and order_id = (select id from orders order by id limit 1)""";

    Coverage read(Activity activity) {
        var inboxes = new HashMap<String, Inbox>();
        databases.forEach((service, database) -> inboxes.put(service, inbox(service, database)));
        return new Coverage(activity, history(), inboxes);
    }

    /** @param since by the databases' clock */
    Activity activity(Instant since, boolean wasIdle) {
        var orders = new HashSet<UUID>();
        for (Changes it : CHANGES) {
            String query = "select %s from %s where %s > '%s'".formatted(it.order(), it.table(), it.time(), since);
            database(it.service()).each(UUID.class, query).forEachRemaining(orders::add);
        }
        return new Activity(since, wasIdle, orders);
    }

    private History history() {
        Snapshot orders = database("order-service");
        var oldest = new HashSet<>(orders.rows(UUID.class, "select id from orders order by id limit 1"));
        oldest.addAll(database("user-service").rows(UUID.class, "select user_id from accounts order by 1 limit 1"));
        Instant timelinesSince =
                orders.count(FIRST_TIMELINE) > 0 ? Instant.MIN : orders.time(OLDEST_ROW.formatted("order_events"));
        return new History(restoredAt(), timelinesSince, oldest);
    }

    /** The restore of a single service, or one by an earlier release, has only dismissed its gap. */
    private Instant restoredAt() {
        return CHANGES.stream()
                .map(Changes::service)
                .distinct()
                .map(this::database)
                .flatMap(it -> Stream.concat(
                        times(it, "restores", "restored_at"), times(it, "warren_markers", "ignored_until")))
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    private static Stream<Instant> times(Snapshot database, String table, String column) {
        String query = "select %2$s from %1$s where %2$s is not null".formatted(table, column);
        return database.has(table) ? database.rows(Instant.class, query).stream() : Stream.empty();
    }

    private static Inbox inbox(String service, Snapshot database) {
        // A dismissed gap gives up the service's earlier events.
        Instant since = times(database, "warren_markers", "ignored_until")
                .reduce(database.time(OLDEST_ROW.formatted("inbox")), (one, other) -> one.isAfter(other) ? one : other);
        return new Inbox(since, subscriptions(database, "service", service));
    }

    /** Returns since when each event type has been consumed, by the service or the handler that the column names. */
    static Map<String, Instant> subscriptions(Snapshot database, String column, String name) {
        String query = "select type, min(since) from warren_subscriptions where %s = ? group by type".formatted(column);
        return database.rows(Subscription.class, query, name).stream()
                .collect(Collectors.toMap(Subscription::type, Subscription::since));
    }

    private Snapshot database(String service) {
        return Optional.ofNullable(databases.get(service)).orElseThrow();
    }
}
