package dev.warren.messaging.batch;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Participant;
import dev.warren.messaging.events.Heard;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import org.apiguardian.api.API;

/** @deprecated Warren counts consumed messages where it settles them. */
@Deprecated
@API(status = INTERNAL)
public final class MessageMeters {
    public final DistributionSummary batchSize;
    public final Counter handled;
    public final Counter duplicates;
    public final Counter retried;
    public final Counter parked;
    public final Counter replaysLeftAlone;
    public final Counter collisions;
    private final dev.warren.messaging.consume.MessageMeters meters;

    public MessageMeters(MeterRegistry registry, Participant participant) {
        meters = new dev.warren.messaging.consume.MessageMeters(registry, participant);
        batchSize = meters.batchSize;
        handled = meters.handled;
        duplicates = meters.duplicates;
        retried = meters.retried;
        parked = meters.parked;
        replaysLeftAlone = meters.replaysLeftAlone;
        collisions = meters.collisions;
    }

    public void time(Heard event, Instant committed) {
        meters.time(event, committed);
    }
}
