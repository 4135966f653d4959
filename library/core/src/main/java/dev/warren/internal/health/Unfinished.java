package dev.warren.internal.health;

import java.time.Duration;
import java.util.Locale;

/**
 * Work that is due and not finished.
 *
 * @param description a clause that " for 12 s" completes
 */
public record Unfinished(Kind kind, Duration age, String description) {

    public enum Kind {
        /** Events in the outbox, including delayed events once they are due. */
        UNSENT,
        /** Retries after their delay. */
        RETRIES,
        /** Deadlines and recurring events. */
        DUE,
        /** Ordered events that wait for an earlier one. */
        HELD,
        /** Queues that have messages of which none is acknowledged. */
        BACKLOG;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public String toString() {
        return description + " for " + age.toSeconds() + " s";
    }
}
