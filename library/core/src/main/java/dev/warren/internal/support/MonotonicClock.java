package dev.warren.internal.support;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * Goes on as another clock does, and stands still where that is set back. For waiting within one process: what is to happen in two seconds would
 * otherwise wait for as long as the clock was set back. Not for times that others read. Thread-safe.
 */
public final class MonotonicClock extends Clock {

    private final InstantSource clock;
    private Instant seen;
    private Instant time;

    public MonotonicClock(InstantSource clock) {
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
