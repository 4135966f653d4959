package dev.warren.internal.consume;

import dev.warren.internal.amqp.QueueDepths;
import dev.warren.internal.health.ProgressMonitor;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.health.Unfinished.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds queues that have messages of which none is acknowledged, and single messages that are left behind. A long backlog
 * that moves is not a stall. Not thread-safe.
 */
public final class QueueMovement implements ProgressMonitor.Source {
    /** The depths are read every five seconds. */
    private static final Duration DEPTHS_EXPECTED = Duration.ofSeconds(10);

    /** @param oldest since when each of the first open deliveries has been the first */
    private record Reading(long ready, long acknowledged, long movedAt, Map<Object, Long> oldest) {}

    private final Collection<String> queues;
    private final QueueDepths depths;
    private final OpenDeliveries deliveries;
    private final Predicate<String> mayWait;
    private final Map<String, Reading> readings = new HashMap<>();

    /** @param mayWait whether a queue is expected to stand still at the moment */
    public QueueMovement(
            Collection<String> queues, QueueDepths depths, OpenDeliveries deliveries, Predicate<String> mayWait) {
        this.queues = queues;
        this.depths = depths;
        this.deliveries = deliveries;
        this.mayWait = mayWait;
    }

    @Override
    public List<Unfinished> find() {
        var found = new ArrayList<Unfinished>();
        queues.forEach(queue -> found.add(check(queue, System.nanoTime())));
        Duration silence = depths.sinceLastResponse();
        if (silence.compareTo(DEPTHS_EXPECTED) > 0) {
            found.add(new Unfinished(Kind.BACKLOG, silence, "the broker has not reported the depth of any queue"));
        }
        return found;
    }

    private Unfinished check(String queue, long now) {
        Reading last = readings.get(queue);
        Reading before = last == null || mayWait.test(queue) ? new Reading(0, 0, now, Map.of()) : last;
        var oldest = new HashMap<Object, Long>();
        deliveries.oldest(queue).forEach(it -> oldest.put(it, before.oldest().getOrDefault(it, now)));
        long ready = depths.ready(queue).orElse(before.ready());
        long acknowledged = deliveries.acknowledged(queue);
        // Without a delivery in this instance, a shorter queue shows that another instance consumes it.
        boolean hasMoved =
                acknowledged > before.acknowledged() || (oldest.isEmpty() && (ready == 0 || ready < before.ready()));
        long movedAt = hasMoved ? now : before.movedAt();
        readings.put(queue, new Reading(ready, acknowledged, movedAt, oldest));
        long stuckAt = oldest.values().stream().reduce(now, Math::min);
        return new Unfinished(
                Kind.BACKLOG,
                Duration.ofNanos(now - Math.min(movedAt, stuckAt)),
                "the next message of queue " + queue + " has not been handled");
    }
}
