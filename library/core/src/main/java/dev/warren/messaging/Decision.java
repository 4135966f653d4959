package dev.warren.messaging;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The result of {@link Decider#decide}: {@linkplain #become change the state}, {@linkplain #ignore ignore the input} or
 * {@linkplain #reject reject it}. A decision is immutable data; Warren carries it out after the decider returns.
 *
 * @since 0.1.0
 */
public sealed interface Decision<S, F> {

    /**
     * A decision to store a state and publish events in one transaction, and to perform effects after the commit.
     *
     * <p>Effects are not stored, so a crash can lose one. To have an effect performed at least once, give the state
     * that waits for it a deadline. When the deadline expires, request the effect again with the same idempotency key.
     *
     * @param state the aggregate's new state
     * @param published the events to publish, in order
     * @param effects the effects to pass to {@link Effects#perform}
     */
    record Decided<S, F>(S state, List<PublishedEvent> published, List<F> effects) implements Decision<S, F> {

        public Decided {
            published = List.copyOf(published);
            effects = List.copyOf(effects);
        }

        /** Creates a decision from its parts, for example to combine two decisions. */
        public static <S, F> Decided<S, F> of(S state, List<PublishedEvent> events, List<F> effects) {
            return new Decided<>(state, events, effects);
        }

        /**
         * Returns a copy of this decision that also publishes the event. Publishing an event again with the same
         * sequence and time produces a duplicate that consumers skip; see {@link PublishedEvent}.
         *
         * @param sequence the aggregate's version: 1 for its first event, and one more for each further event
         * @param at when the event happened, usually the {@code now} that was passed to the decider
         */
        public Decided<S, F> publish(Object event, long sequence, Instant at) {
            return new Decided<>(state, plus(published, new PublishedEvent(event, sequence, at)), effects);
        }

        /** Returns a copy of this decision that also performs the effect after the commit. */
        public Decided<S, F> perform(F effect) {
            return new Decided<>(state, published, plus(effects, effect));
        }

        private static <T> List<T> plus(List<T> list, T next) {
            var longer = new ArrayList<>(list);
            longer.add(next);
            return longer;
        }
    }

    /** A decision to change nothing. The input counts as handled. */
    record Ignored<S, F>() implements Decision<S, F> {}

    /** A decision to reject the input; see {@link Decision#reject}. */
    record Contradiction<S, F>(String reason) implements Decision<S, F> {}

    /**
     * Returns a decision to store this state. Add events with {@link Decided#publish} and effects with
     * {@link Decided#perform}.
     */
    static <S, F> Decided<S, F> become(S state) {
        return new Decided<>(state, List.of(), List.of());
    }

    /** Returns a decision to change nothing, for example for a duplicate or outdated input. */
    static <S, F> Decision<S, F> ignore() {
        return new Ignored<>();
    }

    /**
     * Returns a decision to reject an input that is invalid in the current state, regardless of delivery order. Nothing
     * is changed. A message becomes a dead letter with this reason, without retries, and a command fails with a
     * {@link NonRetryableException}.
     */
    static <S, F> Decision<S, F> reject(String reason) {
        return new Contradiction<>(reason);
    }

    /**
     * Returns the class name of an input as quoted lower-case words, for use in a rejection reason. For example, a
     * {@code PaymentCaptured} becomes {@code 'payment captured'}.
     */
    static String describe(Object input) {
        String words = input.getClass().getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", " ");
        return "'" + words.toLowerCase(Locale.ROOT) + "'";
    }
}
