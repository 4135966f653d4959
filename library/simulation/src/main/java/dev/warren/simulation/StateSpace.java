package dev.warren.simulation;

import dev.warren.messaging.Decider;
import java.time.Instant;
import java.util.List;

/**
 * A saga instance together with its participants, as a graph for the {@link Explorer}. All methods are deterministic.
 *
 * @param <W> an immutable state of the saga, its participants and the messages between them
 */
interface StateSpace<W> {

    W initial();

    /** Returns a value that is equal for states with the same future. */
    Object key(W world);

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
