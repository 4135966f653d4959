package dev.warren.system.check.collect;

import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Polling;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Violation;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Waits until no work is pending in any queue, outbox, order, payment or notification. */
public final class Quiescence {

    private static final Duration LOOK = Duration.ofMillis(500);

    private final LiveSystem system;
    private final Duration interval;
    private final boolean allowsWaiting;
    private @Nullable Instant quietSince;
    private Map<String, Long> underWay = new TreeMap<>();

    /** @param interval how long the system must stay idle; it must exceed the lag of the broker's counters */
    public Quiescence(LiveSystem system, Duration interval) {
        this(system, interval, false);
    }

    /** @param allowsWaiting whether the system is quiet although it has a {@link WaitingOrder} or {@link DeferredEmails} */
    public Quiescence(LiveSystem system, Duration interval, boolean allowsWaiting) {
        this.allowsWaiting = allowsWaiting;
        this.system = system;
        this.interval = interval;
    }

    /**
     * Blocks until the system has been idle for the interval.
     *
     * @return the work that was still pending at the timeout; empty if the system became idle
     */
    public List<Violation> await(Duration atMost) {
        if (becomesQuiet(atMost, pending -> {})) {
            return List.of();
        }
        underWay.putAll(underWay(Integer.MAX_VALUE));
        return underWay.entrySet().stream()
                .map(it -> new Violation(
                        Invariant.QUIET,
                        "pending work:",
                        it.getKey(),
                        "none within " + atMost,
                        it.getValue().toString()))
                .toList();
    }

    /**
     * Blocks until the system has been quiet for the interval, or until the time is over. A shop that keeps taking
     * orders is never quiet, but the work that it had at the start has then had that time to finish.
     *
     * @param progress receives each kind of pending work once, when it is first seen
     */
    public Settled settle(Duration atMost, Consumer<String> progress) {
        boolean isIdle = becomesQuiet(atMost, progress);
        return new Settled(Instant.now().minus(isIdle || atMost.compareTo(interval) < 0 ? interval : atMost), isIdle);
    }

    private boolean becomesQuiet(Duration atMost, Consumer<String> progress) {
        var seen = new HashSet<String>();
        return Polling.until(atMost, LOOK, () -> {
            boolean isQuiet = isQuietForLong();
            underWay.keySet().stream().filter(seen::add).forEach(progress);
            return isQuiet;
        });
    }

    private boolean isQuietForLong() {
        // Each count opens a connection, which takes processor time from the awaited work.
        underWay = underWay(1);
        if (!underWay.isEmpty()) {
            quietSince = null;
            return false;
        }
        Instant now = Instant.now();
        if (quietSince == null) {
            quietSince = now;
        }
        return !now.isBefore(quietSince.plus(interval));
    }

    /** Returns the counts above zero, and asks no database once it has found the limit.
     * A part that cannot be asked counts as one that is not quiet. */
    private Map<String, Long> underWay(int limit) {
        var counts = new TreeMap<String, Long>();
        try {
            for (var queue : BrokerState.queues(system)) {
                counts.put("messages in " + queue.name(), queue.ready() + queue.unacknowledged());
            }
            for (Participant participant : system.participants()) {
                count("messages in the outbox of", "select count(*) from outbox", participant.name(), counts, limit);
            }
            List<UUID> refunding = allowsWaiting ? WaitingOrder.cancelledAndWaitingForBank(system) : List.of();
            String allowed =
                    refunding.stream().map(UUID::toString).collect(Collectors.joining(",", "any('{", "}'::uuid[])"));
            count(
                    "open or unsettled orders in",
                    """
                    select (select count(*) from orders where deadline is not null and not (%s))
                        + (select count(*) from orders where status = 'CANCELLED' and outstanding <> 'NOTHING'
                            and not (outstanding = 'REFUND' and id = %s))""".formatted(allowsWaiting ? WaitingOrder.CONDITION : "false", allowed),
                    "order-service",
                    counts,
                    limit);
            count(
                    "payments waiting for the provider in",
                    "select count(*) from payments where deadline is not null and not (%s and status = 'REFUND_PENDING')"
                                    .formatted(allowsWaiting)
                            + " and status in ('CAPTURING', 'CAPTURED', 'REFUNDING', 'REFUND_PENDING', 'REFUNDED')",
                    "payment-service",
                    counts,
                    limit);
            count(
                    "unsent notifications in",
                    "select count(*) from notifications where status in ('WAITING_FOR_ADDRESS', 'SENDING') and not (%s)"
                            .formatted(allowsWaiting ? DeferredEmails.CONDITION : "false"),
                    "notification-service",
                    counts,
                    limit);
        } catch (LocalException e) {
            counts.put(e.getMessage(), 1L);
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private void count(String what, String query, String service, Map<String, Long> counts, int limit) {
        if (counts.values().stream().filter(it -> it != 0).count() < limit) {
            counts.put(what + " " + service, system.count(service, query));
        }
    }
}
