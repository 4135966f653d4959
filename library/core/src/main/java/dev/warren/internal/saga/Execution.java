package dev.warren.internal.saga;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a running service adds to one decision of a saga. The defaults are those of a test: each call is made at once, and
 * the exception of a function is thrown.
 *
 * @param <T> the saga's data
 */
public interface Execution<T> {

    /** Returns when the input was published, if it is a message that states this. Never later than now. */
    default Instant occurredAt(Instant now) {
        return now;
    }

    /** Takes an event that has waited for the end of a sleep, and cannot be applied. */
    default void lateEventFailed(Object event, Instant publishedAt, Throwable failure) {
        throw new IllegalStateException(failure);
    }

    /** Notes for the history that a message has no effect. */
    default void ignored(String reason) {}

    /** Notes for the history that a message is stored, to be applied later. */
    default void kept(String reason) {}

    /** Returns false if the call has to wait for a free place. */
    default boolean mayCall(String effect) {
        return true;
    }

    /** Returns how much later than a call's timeout its timer expires. */
    default Duration callMargin() {
        return Duration.ZERO;
    }

    /** Returns the problem with which a function's failure parks the instance, or null if it is to be thrown. */
    default @Nullable String problem(Throwable failure) {
        return null;
    }

    /** Receives the data after each change, and throws if it cannot be stored. */
    default void changed(T data) {}

    /** Returns the data as it was last accepted, because a function that failed may have changed it in place. */
    default T restore(T data) {
        return data;
    }

    /** Returns a copy of the data that a function may change in place. */
    default T copy(T data) {
        return data;
    }

    /** Returns whether a reply or result can be stored for a later attempt. */
    default boolean canStore(Object reply) {
        return true;
    }

    /** Returns whether a reply that several steps share may go to the only one that waits, although its cause is unknown. */
    default boolean guessesStep() {
        return true;
    }

    /** Returns whether the instance still matches replies by key, which its definition no longer asks for. */
    default boolean matchesByKey() {
        return false;
    }

    /** Notes that the event with this sequence is the command of a step, or of its compensation; see {@code StepState.request}. */
    default void commanded(long sequence, String step, int request) {}
}
