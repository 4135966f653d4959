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
        /** The move is possible, but a bound excludes it. */
        BEYOND_BOUNDS
    }
}
