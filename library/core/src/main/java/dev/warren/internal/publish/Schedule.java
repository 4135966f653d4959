package dev.warren.internal.publish;

import static java.time.temporal.ChronoUnit.MILLIS;

import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;

/**
 * The times of a recurring event. A schedule is either fixed ("every day at 10:00") or relative to the time at which it
 * is asked ("in one hour").
 *
 * @param next returns the first time after the given one
 */
record Schedule(UnaryOperator<Instant> next) {

    /** @throws IllegalArgumentException if the function does not return a later time */
    Instant after(Instant now) {
        Instant due = next.apply(now);
        if (due == null || !due.isAfter(now)) {
            throw new IllegalArgumentException(
                    ("A recurring event must have a next time after %s, but it was %s; return a later time "
                                    + "from the function passed to recurring(…)")
                            .formatted(now, due));
        }
        return due;
    }

    /** Returns the time for an occurrence that another instance has just stored, possibly with an older schedule. */
    Instant correct(Instant pending, Instant now) {
        Instant first = after(now);
        // Otherwise each start would postpone a relative schedule, and frequent releases would suppress the event.
        return !isFixed(first) && pending.isBefore(first.truncatedTo(MILLIS)) ? pending : first;
    }

    /**
     * Returns the time for an occurrence that was pending when this instance started. If the schedule has changed, the
     * occurrence moves to the nearest time of the new schedule, so that its period gets neither two events nor none.
     */
    Instant takeOver(Instant pending, Instant now) {
        Instant first = after(now);
        if (!isFixed(first) || first.truncatedTo(MILLIS).equals(pending)) {
            return correct(pending, now);
        }
        Instant second = next.apply(first);
        if (second == null || !second.isAfter(first)) {
            return first;
        }
        Instant nearest =
                next.apply(pending.minus(Duration.between(first, second).dividedBy(2)));
        if (nearest != null && !nearest.isAfter(now)) {
            // The new time of this period has passed, and the old one has not.
            return pending;
        }
        // If the second is nearest, the period of the first has had its event. If a later one is, the event has become
        // more frequent and starts at once.
        return second.equals(nearest) ? second : first;
    }

    private boolean isFixed(Instant due) {
        return due.equals(next.apply(due.minusNanos(1)));
    }
}
