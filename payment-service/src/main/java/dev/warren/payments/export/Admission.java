package dev.warren.payments.export;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the number of running exports. One whose client has stopped reading loses its place when another needs it, so
 * that it cannot lock the others out. Never blocks. Thread-safe.
 */
final class Admission {

    static final int MOST_EXPORTS = 4;
    static final Duration STALLED_AFTER = Duration.ofSeconds(30);

    private final InstantSource clock;
    private final Set<Permit> running = new HashSet<>();

    Admission(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns empty if too many exports run. */
    synchronized Optional<Permit> tryAcquire() {
        Instant now = clock.instant();
        if (running.size() >= MOST_EXPORTS) {
            running.stream()
                    .filter(it -> it.usedAt.plus(STALLED_AFTER).isBefore(now))
                    .min(Comparator.comparing(it -> it.usedAt))
                    .ifPresent(running::remove);
        }
        if (running.size() >= MOST_EXPORTS) {
            return Optional.empty();
        }
        var permit = new Permit(now);
        running.add(permit);
        return Optional.of(permit);
    }

    /** The place of one export. */
    final class Permit {

        private Instant usedAt;

        private Permit(Instant usedAt) {
            this.usedAt = usedAt;
        }

        /** Records progress. Returns false if the permit was released, or has gone to another export. */
        boolean renew() {
            synchronized (Admission.this) {
                usedAt = clock.instant();
                return running.contains(this);
            }
        }

        /** It can be called repeatedly. */
        void release() {
            synchronized (Admission.this) {
                running.remove(this);
            }
        }
    }
}
