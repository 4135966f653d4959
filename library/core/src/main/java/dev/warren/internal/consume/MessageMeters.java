package dev.warren.internal.consume;

import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.support.Participant;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The meters that count consumed messages, for deciders and handlers alike. Thread-safe. */
public final class MessageMeters {

    private static final Duration[] CRITICAL_TIMES = LongStream.of(5, 25, 100, 500, 2_500, 10_000, 60_000, 300_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    public final DistributionSummary batchSize;
    public final Counter handled;
    public final Counter duplicates;
    public final Counter retried;
    public final Counter parked;
    public final Counter replaysLeftAlone;
    public final Counter collisions;
    /** By type; registered at the start, so that a type that never arrived shows 0 instead of being absent. */
    private final Map<String, Timer> criticalTimes;

    public MessageMeters(MeterRegistry registry, Participant participant) {
        batchSize = DistributionSummary.builder("warren.batch.size")
                .description("Number of inputs processed in one database transaction")
                .serviceLevelObjectives(1, 4, 16, 64, 256)
                .register(registry);
        handled = counter(registry, "warren.messages.handled", "Messages that were handled and committed");
        duplicates = counter(
                registry,
                "warren.messages.duplicate",
                "Duplicate messages that were skipped because they had already been handled");
        retried = counter(registry, "warren.messages.retried", "Messages that failed and were scheduled for a retry");
        parked = counter(registry, "warren.messages.parked", "Messages that were parked as dead letters");
        replaysLeftAlone = counter(
                registry,
                "warren.replays.left.alone",
                "Replayed messages that were skipped because the service does not"
                        + " apply replays or they would cause a side effect");
        collisions = counter(
                registry,
                "warren.batch.collisions",
                "Batches that were retried because they conflicted with a concurrent transaction");
        criticalTimes = participant.consumes().stream()
                .collect(Collectors.toUnmodifiableMap(
                        type -> type,
                        type -> Timer.builder("warren.critical.time")
                                .description("Time from when an event occurred until this service"
                                        + " committed the result of handling it")
                                .tags("queue", participant.queue(), "type", type)
                                .serviceLevelObjectives(CRITICAL_TIMES)
                                .register(registry)));
    }

    private static Counter counter(MeterRegistry registry, String name, String description) {
        return Counter.builder(name).description(description).register(registry);
    }

    /** Records the time from an event's occurrence to the commit of its effect. */
    public void time(ReceivedEvent event, Instant committed) {
        Timer timer = criticalTimes.get(event.type());
        if (timer != null && event.at() != null) {
            Duration taken = Duration.between(event.at(), committed);
            // The clocks of two machines differ, and a negative time would not be counted at all.
            timer.record(taken.isNegative() ? Duration.ZERO : taken);
        }
    }
}
