package dev.warren.simulation;

import dev.warren.messaging.Decider;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;

/**
 * A saga instance together with its participants, as a graph for the {@link Explorer}. All methods are deterministic.
 *
 * @param <W> an immutable state of the saga, its participants and the messages between them
 */
interface StateSpace<W> {

    W initial();

    /**
     * Identifies a state. One state covers another if it has equal facts and all of its options: it can then make the
     * same moves and break the same rules, so the other needs no visit.
     *
     * @param options what may still happen but need not, such as a late answer
     */
    record Key(Object facts, BitSet options) {}

    Key key(W world);

    /** Returns the work so far, in the units of a {@link WorkMeter}. */
    default long work() {
        return 0;
    }

    List<Move<W>> moves(W world);

    /** @throws Finding if the state breaks a rule */
    void check(W world);

    /** Returns whether it is acceptable that nothing more happens. */
    boolean hasEnded(W world);

    Decider<?, ?, ?, ?> decider();

    /** Returns the time at which the decider receives the input of a move. */
    Instant timeOf(W world, Move<W> move);

    /** Returns the source of the argument of {@link Story#of}. */
    String storySubject(JavaSource source);
}
