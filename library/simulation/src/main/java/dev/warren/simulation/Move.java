package dev.warren.simulation;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One thing that can happen in a state of a {@link StateSpace}.
 *
 * @param actor the subject of the sentence that describes the move
 * @param action the rest of that sentence
 * @param input what the decider receives, or null if it does not notice the move
 * @param result returns the next state; it throws if the decider does, or if the move breaks a rule
 */
record Move<W>(
        Kind kind, String actor, String action, @Nullable Object input, Supplier<W> result) {

    enum Kind {
        /** The saga may rely on this move in order to end, as on a timer. */
        RELIABLE,
        /** The move may never happen, like a cancellation. */
        OPTIONAL,
        /** A bound excludes a move on which the saga may rely. */
        BEYOND_BOUNDS,
        /** A bound excludes an optional move. */
        OPTIONAL_BEYOND_BOUNDS;

        boolean isExcluded() {
            return this == BEYOND_BOUNDS || this == OPTIONAL_BEYOND_BOUNDS;
        }

        Kind excludedUnless(boolean isWithinBounds) {
            return isWithinBounds ? this : this == RELIABLE ? BEYOND_BOUNDS : OPTIONAL_BEYOND_BOUNDS;
        }
    }
}
