package dev.warren.internal.publish;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Something to do once per interval. A clock that was set back makes it due at once, instead of never for as long. Only on one thread. */
public final class Interval {

    private final Duration interval;
    private @Nullable Instant last;

    public Interval(Duration interval) {
        this.interval = interval;
    }

    /** Whether it is due now; then it is due again an interval later. */
    public boolean isDue(Instant now) {
        if (last != null && !now.isBefore(last) && now.isBefore(last.plus(interval))) {
            return false;
        }
        last = now;
        return true;
    }

    public void done(Instant now) {
        last = now;
    }

    public void hurry() {
        last = null;
    }
}
