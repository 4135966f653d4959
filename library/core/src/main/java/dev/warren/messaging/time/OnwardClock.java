package dev.warren.messaging.time;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.apiguardian.api.API;

/**
 * Goes on as another clock does, and stands still where that is set back. For waiting within one process: what is to happen in two seconds would
 * otherwise wait for as long as the clock was set back. Not for times that others read. Thread-safe.
 */
@API(status = INTERNAL)
public final class OnwardClock extends Clock {

    private final InstantSource clock;
    private Instant seen;
    private Instant time;

    public OnwardClock(InstantSource clock) {
        this.clock = clock;
        this.seen = clock.instant();
        this.time = seen;
    }

    @Override
    public synchronized Instant instant() {
        Instant now = clock.instant();
        if (now.isAfter(seen)) {
            time = time.plus(Duration.between(seen, now));
        }
        seen = now;
        return time;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return ((InstantSource) this::instant).withZone(zone);
    }
}
