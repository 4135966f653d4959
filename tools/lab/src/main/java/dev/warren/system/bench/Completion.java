package dev.warren.system.bench;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.Driver.Placed;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Waits until orders are processed completely. The cost of its polling does not grow with the stored orders. */
final class Completion {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final String NOTIFICATIONS = "notification-service";

    private static final String IS_OPEN =
            "select count(*) from (select from orders where deadline is not null limit 1) one";
    private static final String IS_SENDING =
            "select count(*) from (select from notifications where status in ('WAITING_FOR_ADDRESS', 'SENDING') limit 1) one";

    private static final String TRACKS_COMMITS = "select current_setting('track_commit_timestamp')::boolean::int";

    private static final String CONFIRMED = """
            select id, case when current_setting('track_commit_timestamp')::boolean
                then pg_xact_commit_timestamp(xmin) else updated_at end
            from orders where placed_at >= '%s' and status = 'CONFIRMED'""";

    private record Confirmed(UUID id, Instant at) {}

    private final Subject subject;
    private final double handledBefore;

    /** Call it before the orders are placed, while the shop is idle. */
    Completion(Subject subject) {
        this.subject = subject;
        this.handledBefore = subject.sum(NOTIFICATIONS, "warren_messages_handled_total");
    }

    /**
     * Blocks until every order has ended, its user is notified, the broker has confirmed all events, and the fake Stripe
     * server has delivered its webhooks.
     *
     * @throws LocalException {@code NOT_ENDED} after ten minutes
     */
    void await(int orders) {
        // The webhooks are checked first, because that request costs the measured system nothing.
        boolean ended = Await.until(
                TIMEOUT,
                POLL_INTERVAL,
                () -> subject.shop().filter(LiveShop::hasUndeliveredWebhooks).isEmpty()
                        && subject.sum(NOTIFICATIONS, "warren_messages_handled_total") >= handledBefore + orders
                        && !is("order-service", IS_OPEN)
                        && !is(NOTIFICATIONS, IS_SENDING)
                        && subject.sum("warren_outbox_pending") == 0);
        if (!ended) {
            throw new LocalException(
                    "NOT_ENDED",
                    String.format(
                            Locale.ROOT,
                            "Processing of %s orders did not finish within %s min; notification-service has handled"
                                    + " %.0f messages",
                            orders,
                            TIMEOUT.toMinutes(),
                            subject.sum(NOTIFICATIONS, "warren_messages_handled_total") - handledBefore));
        }
    }

    /** Describes the source of an order's confirmation time. */
    static String clock(Subject subject) {
        return subject.live().count("order-service", TRACKS_COMMITS) > 0
                ? "the database's commit timestamp"
                : "the time of order-service's decision, which precedes the commit"
                        + " (track_commit_timestamp is off in the database)";
    }

    /**
     * Returns when each order was confirmed.
     *
     * @throws LocalException {@code NOT_CONFIRMED} if an order was accepted but not confirmed
     */
    Map<UUID, Instant> confirmed(Placed placed) {
        var confirmed =
                subject.live().rows("order-service", Confirmed.class, CONFIRMED.formatted(placed.from())).stream()
                        .collect(Collectors.toMap(Confirmed::id, Confirmed::at));
        requireAll(placed, confirmed.keySet());
        return confirmed;
    }

    private static void requireAll(Placed placed, Set<UUID> confirmed) {
        var others = placed.orders().stream()
                .map(Placed.Order::id)
                .filter(id -> !confirmed.contains(id))
                .toList();
        if (!others.isEmpty()) {
            throw new LocalException(
                    "NOT_CONFIRMED",
                    "Expected all %s orders to be CONFIRMED, but %s are not. The first of them is %s"
                            .formatted(placed.orders().size(), others.size(), others.getFirst()));
        }
    }

    private boolean is(String service, String query) {
        return subject.live().count(service, query) > 0;
    }
}
