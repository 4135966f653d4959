package dev.warren.internal.publish;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;

/** When a job queries the database: once a second, and less often while it finds nothing. Only {@link #wake} and {@link #isIdle} are thread-safe. */
public final class PollSchedule {
    /** Below the shortest gap that counts as an outage and extends deadlines. */
    private static final Duration WHILE_IDLE = Duration.ofSeconds(4);

    private final Interval second = new Interval(Duration.ofSeconds(1));
    private final Interval seldom = new Interval(WHILE_IDLE);
    private final AtomicBoolean woken = new AtomicBoolean();
    private volatile boolean foundNothing;

    public boolean isDue(Instant now) {
        boolean isDue = (!isIdle() || seldom.isDue(now)) && second.isDue(now);
        if (isDue) {
            seldom.done(now);
        }
        return isDue;
    }

    /** Begins a poll, and returns whether nothing has happened since the one before. */
    public boolean begin() {
        foundNothing = false;
        return !woken.getAndSet(false);
    }

    /** Ends a poll that has found no work, after {@link #begin} returned true. */
    public void foundNothing() {
        foundNothing = true;
    }

    public boolean isIdle() {
        return foundNothing && !woken.get();
    }

    /** Ends the idle period. */
    public void wake() {
        woken.set(true);
    }

    /** Makes the next poll due at once. */
    public void hurry() {
        wake();
        second.hurry();
    }
}
