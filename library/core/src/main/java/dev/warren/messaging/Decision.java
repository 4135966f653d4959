package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apiguardian.api.API;

/**
 * The result of {@link Decider#decide}: {@linkplain #become change the state}, {@linkplain #ignore ignore the input} or
 * {@linkplain #reject reject it}. A decision is immutable data; Warren carries it out after the decider returns.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public sealed interface Decision<S, F> {

    /**
     * A decision to store a state and publish events in one transaction, and to perform effects after the commit.
     *
     * <p>Effects are not stored, so a crash can lose one. To have an effect performed at least once, give the state
     * that waits for it a deadline. When the deadline expires, request the effect again with the same idempotency key.
     *
     * @param state the aggregate's new state
     * @param said the events to publish; read them with {@link #published()}
     * @param effects the effects to pass to {@link Effects#perform}
     */
    @SuppressWarnings("deprecation") // released programs use the component of type Said
    record Decided<S, F>(S state, List<Said> said, List<F> effects) implements Decision<S, F> {

        public Decided {
            said = List.copyOf(said);
            effects = List.copyOf(effects);
        }

        /** Creates a decision from its parts, for example to combine two decisions. */
        public static <S, F> Decided<S, F> of(S state, List<PublishedEvent> events, List<F> effects) {
            return new Decided<>(
                    state,
                    events.stream()
                            .map(it -> new Said(it.event(), it.sequence(), it.at()))
                            .toList(),
                    effects);
        }

        /** Returns the events that this decision publishes, in order. */
        public List<PublishedEvent> published() {
            return said.stream()
                    .map(it -> new PublishedEvent(it.event(), it.sequence(), it.at()))
                    .toList();
        }

        /** @deprecated Use {@link #published}. */
        @Deprecated
        @Override
        public List<Said> said() {
            return said;
        }

        /**
         * Returns a copy of this decision that also publishes the event. Publishing an event again with the same
         * sequence and time produces a duplicate that consumers skip; see {@link PublishedEvent}.
         *
         * @param sequence the aggregate's version: 1 for its first event, and one more for each further event
         * @param at when the event happened, usually the {@code now} that was passed to the decider
         */
        public Decided<S, F> publish(Object event, long sequence, Instant at) {
            return new Decided<>(state, plus(said, new Said(event, sequence, at)), effects);
        }

        /** @deprecated Use {@link #publish}. */
        @Deprecated
        public Decided<S, F> say(Object event, long sequence, Instant at) {
            return publish(event, sequence, at);
        }

        /** Returns a copy of this decision that also performs the effect after the commit. */
        public Decided<S, F> perform(F effect) {
            return new Decided<>(state, said, plus(effects, effect));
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

    /** @deprecated Use {@link #reject}. */
    @Deprecated
    static <S, F> Decision<S, F> contradiction(String reason) {
        return reject(reason);
    }

    /**
     * Returns the class name of an input as quoted lower-case words, for use in a rejection reason. For example, a
     * {@code PaymentCaptured} becomes {@code 'payment captured'}.
     */
    static String describe(Object input) {
        String words = input.getClass().getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", " ");
        return "'" + words.toLowerCase(Locale.ROOT) + "'";
    }

    /** @deprecated Use {@link #describe}. */
    @Deprecated
    static String inWords(Object input) {
        return describe(input);
    }
}
