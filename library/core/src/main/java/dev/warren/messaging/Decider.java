package dev.warren.messaging;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The business logic of a saga: a function from the current state and one input to a {@link Decision}. An
 * <em>aggregate</em> is the entity whose state is stored, such as an order.
 *
 * <p>All methods must be pure: no clock, no I/O and no shared mutable state. Warren calls them inside a transaction and
 * may call them again with the same arguments after a rollback. If {@link #decide} throws an exception, the message is
 * {@linkplain #retries retried} and finally becomes a dead letter.
 *
 * @param <K> the key of an aggregate; rows are locked in its natural order
 * @param <S> the immutable state of an aggregate; a state that {@code equals} the stored one is not written again
 * @param <I> the inputs, usually a sealed type: consumed events, commands, expired deadlines and results of effects
 * @param <F> the effects (calls to other systems), usually a sealed type, or {@link Void} if there are none
 * @since 0.1.0
 */
public interface Decider<K extends Comparable<K>, S, I, F> {

    /**
     * Converts a consumed event to an input. Implement it if the service consumes events. It is called only for the
     * event types that the service has declared.
     *
     * @param sequence the version of the aggregate that published the event; events arrive in any order, so use it to
     *     distinguish older events from newer ones. For an event of {@code Warren.publish}, it is the publisher's time
     *     in microseconds, which has gaps
     */
    default I toInput(Object event, long sequence) {
        throw new IllegalStateException("%s cannot consume %s. Implement Decider.toInput"
                .formatted(getClass().getName(), event.getClass().getSimpleName()));
    }

    /**
     * Like {@link #toInput(Object, long)}, to which the default delegates, with the headers of the event's message.
     * Implement both, because the simulation has no messages and calls the other one.
     *
     * @param headers the application's headers as text, without those of Warren, CloudEvents, tracing and the broker
     */
    default I toInput(Object event, long sequence, Map<String, String> headers) {
        return toInput(event, sequence);
    }

    /** Returns the key of the aggregate that the input applies to. */
    K key(I input);

    /**
     * Returns the result of applying an input to an aggregate: its new state, and the events and effects that follow.
     *
     * @param state the stored state, or null if the aggregate does not exist yet
     * @param now the current time in whole milliseconds, which is the same for all inputs in a transaction
     */
    Decision<S, F> decide(@Nullable S state, I input, Instant now);

    /**
     * Like {@link #decide}, for an event that is replayed from the journal, the stream of past events. It is called
     * only if the service catches up. The default delegates to {@code decide}.
     *
     * <p>If the decision contains an effect, Warren discards the whole decision, because the deadline of the new state
     * would otherwise trigger the effect later. Override this method if a decision without effects sets a deadline that
     * would lead to an unwanted effect.
     */
    default Decision<S, F> decideOnReplay(@Nullable S state, I input, Instant now) {
        return decide(state, input, now);
    }

    /**
     * Returns the retry schedule for the event behind this input. It applies when deciding or storing fails. The
     * default is {@link Retries#DEFAULT}. Must not throw.
     */
    default Retries retries(I input) {
        return Retries.DEFAULT;
    }
}
