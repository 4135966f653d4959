package dev.warren.simulation;

import java.util.List;
import java.util.stream.Stream;

/**
 * One way in which a {@link FakeParticipant} can react to a message: its new state and its replies. Immutable.
 *
 * @param <P> the participant's state
 * @since 0.1.0
 */
public final class Reaction<P> {

    /** An event that the decider has yet to convert to an input. */
    record Event(Object event, long sequence) {}

    final P state;
    final List<Object> replies;

    private Reaction(P state, List<Object> replies) {
        this.state = state;
        this.replies = replies;
    }

    /** Returns a reaction that changes to this state and stays silent. */
    public static <P> Reaction<P> become(P state) {
        return new Reaction<>(state, List.of());
    }

    /** Returns a copy that also sends an input to the decider, such as the result of an effect. */
    public Reaction<P> reply(Object input) {
        return new Reaction<>(
                state, Stream.concat(replies.stream(), Stream.of(input)).toList());
    }

    /** Returns a copy that also publishes an event, which the decider converts with {@code toInput}. */
    public Reaction<P> publish(Object event, long sequence) {
        return reply(new Event(event, sequence));
    }
}
