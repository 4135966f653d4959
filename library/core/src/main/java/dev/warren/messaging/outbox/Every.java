package dev.warren.messaging.outbox;

import java.time.Duration;
import java.time.Instant;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Something to do once per interval. A clock that was set back makes it due at once, instead of never for as long. Only on one thread. */
@ApiStatus.Internal
public final class Every {

    private final Duration interval;
    private @Nullable Instant last;

    public Every(Duration interval) {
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
