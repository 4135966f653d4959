package dev.warren.internal.publish;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;

/** The gauges of the outbox's backlog. They read the sweep's last measurement, so no scrape waits for the database. */
public final class OutboxMeters {

    private OutboxMeters() {}

    public static void register(OutboxSweep sweep, MeterRegistry meters, InstantSource clock) {
        Gauge.builder("warren.outbox.pending", sweep, it -> it.backlog().messages())
                .description("Messages in the outbox that are committed but not yet confirmed by the broker")
                .register(meters);
        Gauge.builder("warren.outbox.capacity", sweep, OutboxSweep::capacity)
                .description("Number of pending outbox messages at which the service starts to reject commands")
                .register(meters);
        Gauge.builder(
                        "warren.outbox.oldest.age",
                        () -> sweep.backlog().age(clock.instant()).toMillis() / 1000.0)
                .description("Age of the oldest pending message in the outbox; 0 if there is none")
                .baseUnit("seconds")
                .register(meters);
    }
}
