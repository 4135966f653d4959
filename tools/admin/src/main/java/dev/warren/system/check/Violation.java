package dev.warren.system.check;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One row that breaks an invariant.
 *
 * @param isDelay whether the right thing happened, only later than the limit allows
 */
public record Violation(
        Invariant invariant, String what, String which, String expected, String actual, boolean isDelay) {

    public Violation(Invariant invariant, String what, String which, String expected, String actual) {
        this(invariant, what, which, expected, actual, false);
    }

    /** Returns whether it states that an order was cancelled before the deadline that the {@link Limits} assume. */
    public boolean isEarlyDeadline() {
        return invariant == Invariant.I9 && !isDelay;
    }

    @Override
    public String toString() {
        return "%s %s %s: expected %s but was %s".formatted(invariant, what, which, expected, actual);
    }

    /** The violations of one invariant, as they are found. */
    static final class Findings {

        private final Invariant invariant;
        private final List<Violation> found = new ArrayList<>();

        Findings(Invariant invariant) {
            this.invariant = invariant;
        }

        void add(String what, @Nullable Object which, @Nullable Object expected, @Nullable Object actual) {
            found.add(new Violation(
                    invariant, what, String.valueOf(which), String.valueOf(expected), String.valueOf(actual)));
        }

        void addDelay(String what, @Nullable Object which, String expected, Instant actual) {
            found.add(new Violation(invariant, what, String.valueOf(which), expected, actual.toString(), true));
        }

        void equal(String what, Object which, @Nullable Object expected, @Nullable Object actual) {
            if (!Objects.equals(expected, actual)) {
                add(what, which, expected, actual);
            }
        }

        List<Violation> all() {
            return found;
        }
    }
}
