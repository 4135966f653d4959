package dev.warren.simulation;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tests a decider on one aggregate in given/when/then style, without a broker or database. A failed expectation throws
 * {@link AssertionError}. A story is immutable: each step returns a new story, so several tests can continue from the
 * same setup.
 *
 * {@snippet :
 * Story.of(new TripSaga())
 *         .given(new Book(id))
 *         .after(Duration.ofSeconds(2))
 *         .when(new TimedOut(id))
 *         .expectEvents(new TripCancelled(id));
 * }
 *
 * @since 0.1.0
 */
public final class Story<S, I, F> {

    /** The time at which every story begins. */
    public static final Instant START_TIME = Instant.parse("2030-01-01T00:00:00Z");

    private final Decider<?, S, I, F> decider;
    private final @Nullable S state;
    private final Instant now;
    private final @Nullable Decision<S, F> last;
    private final List<Object> outputs;

    private Story(
            Decider<?, S, I, F> decider,
            @Nullable S state,
            Instant now,
            @Nullable Decision<S, F> last,
            List<Object> outputs) {
        this.outputs = outputs;
        this.decider = decider;
        this.state = state;
        this.now = now;
        this.last = last;
    }

    /** Starts a story at {@link #START_TIME} for an aggregate that does not exist yet. */
    public static <S, I, F> Story<S, I, F> of(Decider<?, S, I, F> decider) {
        return new Story<>(decider, null, START_TIME, null, List.of());
    }

    /**
     * Starts a story for a saga definition. Its first input is usually {@link SagaDefinition#start}.
     *
     * <p>A story has no messages, so a reply counts as naming its step's command once that is sent. A reply that
     * several steps share goes to the item whose key it contains, or else to the one step that waits. To name the step,
     * pass a {@link SagaInput.Answered}. A second starting event does not become a dead letter. The same holds in a
     * {@link Simulation}.
     */
    public static <T> Story<SagaState<T>, SagaInput, SagaCall> of(SagaDefinition<T> saga) {
        return of(SagaDeciders.of(saga));
    }

    /** Sets the state of the aggregate; {@code null} means that it does not exist. */
    public Story<S, I, F> givenState(@Nullable S given) {
        return new Story<>(decider, given, now, null, outputs);
    }

    /**
     * Applies an input as setup. Expectations need a later {@link #when}.
     *
     * @throws AssertionError if the decider rejects the input
     */
    public Story<S, I, F> given(I input) {
        var next = when(input);
        next.decided();
        return new Story<>(decider, next.state, now, null, next.outputs);
    }

    /**
     * Advances the time of the following steps. This does not trigger deadlines; pass their inputs to {@link #when}.
     */
    public Story<S, I, F> after(Duration time) {
        return new Story<>(decider, state, now.plus(time), last, outputs);
    }

    /** Sets the time of the following steps. It may be earlier than {@link #START_TIME}. */
    public Story<S, I, F> at(Instant time) {
        return new Story<>(decider, state, time, last, outputs);
    }

    /** Passes an input to the decider. The expectations that follow check the resulting decision. */
    public Story<S, I, F> when(I input) {
        var decision = decider.decide(state, input, now);
        if (!(decision instanceof Decision.Decided<S, F> it)) {
            return new Story<>(decider, state, now, decision, outputs);
        }
        var more = new ArrayList<>(outputs);
        it.published().forEach(published -> more.add(published.event()));
        more.addAll(it.effects());
        return new Story<>(decider, it.state(), now, decision, more);
    }

    /**
     * Converts an event with {@link Decider#toInput} and passes the result to {@link #when}.
     *
     * @param event the consumed event
     * @param sequence the version of the aggregate that published the event
     */
    public Story<S, I, F> whenConsumed(Object event, long sequence) {
        return when(decider.toInput(event, sequence));
    }

    /** Expects that the last input was not rejected and that the aggregate is now in this state. */
    public Story<S, I, F> expectState(S expected) {
        decided();
        return expect("the state", expected, state);
    }

    /** Expects that the aggregate exists and that its state meets a condition. */
    public Story<S, I, F> expectThat(String description, Predicate<? super S> condition) {
        if (state == null || !condition.test(state)) {
            throw new AssertionError("Expected that %s, but the state was %s".formatted(description, state));
        }
        return this;
    }

    /**
     * Expects that the story no longer has the outcome in which a verifier found a fault. A verifier prints this call;
     * once the fault is fixed, replace it with the outcome that you expect.
     */
    public Story<S, I, F> expectFixed(String fault, String faultyState, String faultyOutputs) {
        if (describeState().equals(faultyState) && describeOutputs().equals(faultyOutputs)) {
            throw new AssertionError("%s. The state is %s".formatted(fault, faultyState));
        }
        return this;
    }

    /** Expects that the last step published exactly these events, in this order. */
    public Story<S, I, F> expectEvents(Object... expected) {
        return expect(
                "the events",
                List.of(expected),
                decided().stream()
                        .flatMap(it -> it.published().stream())
                        .map(PublishedEvent::event)
                        .toList());
    }

    /** Like {@link #expectEvents}, but also compares the sequence and the time of each event. */
    public Story<S, I, F> expectPublished(PublishedEvent... expected) {
        return expect(
                "the events",
                List.of(expected),
                decided().map(Decision.Decided::published).orElse(List.of()));
    }

    /** Expects that the last step requested exactly these effects, in this order. */
    public Story<S, I, F> expectEffects(Object... expected) {
        return expect(
                "the effects",
                List.of(expected),
                decided().map(Decision.Decided::effects).orElse(List.of()));
    }

    /**
     * Expects that the last input was neither ignored nor rejected. The expectations for state, events and effects do
     * not check this fully, because they accept an ignored input.
     */
    public Story<S, I, F> expectDecided() {
        if (decided().isEmpty()) {
            throw new AssertionError("Expected a new state but the input was ignored");
        }
        return this;
    }

    /** Expects that the decider ignored the last input. */
    public Story<S, I, F> expectIgnored() {
        return expect("the decision", Decision.ignore(), last);
    }

    /** Expects that the decider rejected the last input with exactly this reason. */
    public Story<S, I, F> expectRejected(String reason) {
        return expect("the decision", Decision.reject(reason), last);
    }

    /** Expects that the decider rejected the last input with a reason that contains the given text. */
    public Story<S, I, F> expectRejectedContaining(String text) {
        if (decision() instanceof Decision.Contradiction<S, F> it && it.reason().contains(text)) {
            return this;
        }
        throw new AssertionError("Expected a rejection containing \"%s\" but was %s".formatted(text, last));
    }

    /** Returns the decision of the last step, for assertions that this class does not provide. */
    public Decision<S, F> decision() {
        if (last == null) {
            throw new AssertionError("There is no decision to check. Call when(…) before an expectation");
        }
        return last;
    }

    String describeState() {
        if (!(state instanceof SagaState<?> saga)) {
            return describe(state);
        }
        return new TreeMap<>(saga.steps())
                .entrySet().stream()
                        .map(it -> it.getKey() + " " + it.getValue().status())
                        .collect(Collectors.joining(", ", saga.status() + " (", ") with " + describe(saga.data())));
    }

    String describeOutputs() {
        return outputs.stream()
                .map(it -> it instanceof SagaCall call
                        ? call.effect() + "(" + describe(call.request()) + ")"
                        : describe(it))
                .collect(Collectors.joining(", ", outputs.isEmpty() ? "sent nothing" : "sent ", ""));
    }

    /** Without the identity hash codes of {@link Object#toString}, which differ in each run. */
    private static String describe(@Nullable Object value) {
        return String.valueOf(value).replaceAll("@[0-9a-f]{5,8}\\b", "");
    }

    private Optional<Decision.Decided<S, F>> decided() {
        return switch (decision()) {
            case Decision.Contradiction<S, F> it ->
                throw new AssertionError("The decider rejected the input: " + it.reason());
            case Decision.Ignored<S, F> ignored -> Optional.empty();
            case Decision.Decided<S, F> it -> Optional.of(it);
        };
    }

    private Story<S, I, F> expect(String what, Object expected, @Nullable Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError("Expected %s %s but was %s".formatted(what, expected, actual));
        }
        return this;
    }
}
