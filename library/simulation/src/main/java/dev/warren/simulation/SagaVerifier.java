package dev.warren.simulation;

import static dev.warren.simulation.Verification.requireAtLeast;

import dev.warren.EventCodec;
import dev.warren.messaging.Decider;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Checks one instance of a saga definition in every order of replies, timeouts and duplicates, without a broker or
 * database. For a hand-written decider, use {@link DeciderVerifier}. Not thread-safe.
 *
 * {@snippet :
 * SagaVerifier.verify(TRIP, sampleTrip);
 *
 * SagaVerifier.of(TRIP, sampleTrip)
 *         .cancellation()
 *         .atEnd("a paid trip has a room", (trip, inEffect) -> !inEffect.contains("pay") || inEffect.contains("room"))
 *         .verify();
 * }
 *
 * <h2>What it explores</h2>
 *
 * <ul>
 *   <li>A participant answers, refuses, stays silent with or without effect, or answers late or twice.
 *   <li>The event for a step that only waits arrives before the step or the start.
 *   <li>A call returns, is refused, is lost in a crash, throws with or without effect, or ends after its timeout.
 *   <li>A compensation succeeds, overtakes its command, fails, or is not confirmed.
 * </ul>
 *
 * <p>The report states the bounds of the search, and what it assumes about the participants. The search skips states
 * that differ only in counters or outstanding answers, so write invariants about data, statuses and the reason.
 *
 * <h2>What it checks</h2>
 *
 * <ul>
 *   <li>From every state, timers or an operator can end the saga, even if no participant answers.
 *   <li>In a completed saga, every step is in effect except those that were skipped or given up. In a failed saga, only
 *       steps with {@code noCompensation()} remain in effect.
 *   <li>Every step that publishes or calls before the pivot has a compensation or {@code noCompensation()}.
 *   <li>No function throws, changes the key or changes the data in place, and the data survives JSON.
 *   <li>No step or compensation sends a value from a reply that may not have arrived, unless it sends the whole data.
 *   <li>No update contradicts a step that has begun. Outside loops, any change contradicts a request that is the whole
 *       data.
 *   <li>No command is repeated by a second step, with other content, or after the 30 days for which an inbox remembers
 *       it.
 *   <li>Each reply has the saga's key as its subject, judged by a sample reply or else by the names of its components.
 *   <li>No step waits for a reply that has already arrived, and no reminder is due after its step's timeout.
 *   <li>A loop can end within 10,000 successful iterations or be cancelled, and its data stops growing within 500.
 *   <li>The final event is published exactly once.
 * </ul>
 *
 * <p>It does not check what a compensation means, the function of {@code startsOn}, the handlers of effects, or
 * conflicts between instances.
 *
 * @param <T> the saga's data
 * @since 0.1.0
 */
public final class SagaVerifier<T> {

    /** Up to this many steps, a search in which all are faulty takes seconds. */
    private static final int SMALL_SAGA = 3;

    final SagaDefinition<T> saga;
    private final SagaModel<T> model;
    final SagaInput.Start start;
    final List<Object> replies = new ArrayList<>();
    final Map<String, List<Object>> results = new HashMap<>();
    final Set<String> earlySteps = new LinkedHashSet<>();
    final Invariants<T> invariants = new Invariants<>(new ArrayList<>(), new ArrayList<>());
    UnaryOperator<Decider<String, SagaState<T>, SagaInput, SagaCall>> mutation = UnaryOperator.identity();
    final Set<String> accepted = new HashSet<>();
    EventCodec codec = SagaDeciders.defaultCodec();
    boolean isCancelled;
    private int operatorActions;
    private int retries = 1;
    private int iterations = 3;
    private int faultySteps;
    private int updates = 1;
    private Budget budget = Budget.DEFAULT;
    private StepsKeys.Reduction reduction = StepsKeys.Reduction.COVERED_STATES_AND_REASONS;

    private SagaVerifier(SagaDefinition<T> saga, T sample) {
        this.saga = saga;
        model = saga.model();
        start = (SagaInput.Start) saga.start(sample);
        faultySteps = model.steps().size() <= SMALL_SAGA && !SearchBounds.hasList(model) ? SMALL_SAGA : 2;
    }

    /** Verifies a saga with the default bounds; see {@link #verify()}. */
    public static <T> Verification verify(SagaDefinition<T> saga, T sample) {
        return of(saga, sample).verify();
    }

    /** @param sample the data with which the instance starts; it decides which conditional steps run */
    public static <T> SagaVerifier<T> of(SagaDefinition<T> saga, T sample) {
        return new SagaVerifier<>(saga, sample);
    }

    /** Adds a condition that must hold in every state of an instance that has started. */
    public SagaVerifier<T> invariant(String description, Predicate<SagaState<T>> holds) {
        invariants.always().add(Map.entry(description, holds));
        return this;
    }

    /**
     * Adds a condition that must hold whenever the instance is completed or compensated.
     *
     * @param holds receives the state, and the names of the steps that are in effect at their participants
     */
    public SagaVerifier<T> atEnd(String description, BiPredicate<SagaState<T>, Set<String>> holds) {
        invariants.atEnd().add(Map.entry(description, holds));
        return this;
    }

    /**
     * Sets sample replies, updates or cancellation events. Several of one class are alternatives, and each is explored.
     * Pass one if an event is not a record, or validates its values.
     *
     * <p>For any other class, the verifier creates a record with the saga's key as its subject. Its other components
     * are copied from the data by name and type, or get placeholders. An update also gets a variant that changes the
     * data.
     */
    public SagaVerifier<T> replies(Object... events) {
        for (Object event : events) {
            if (!model.consumed().contains(event.getClass())
                    || (model.starts().containsKey(event.getClass())
                            && !model.updates().containsKey(event.getClass())
                            && model.steps().stream()
                                    .noneMatch(it -> event.getClass().equals(it.completedBy())))) {
                throw new IllegalArgumentException("%s is neither a reply nor a cancellation of saga %s"
                        .formatted(event.getClass().getName(), saga.name()));
            }
            replies.add(event);
        }
        return this;
    }

    /** Sets what the call of a step returns. Several results are alternatives, and each is explored. */
    public SagaVerifier<T> results(String step, Object... values) {
        Step<T> found = step(step);
        var success = found.success();
        if (!found.isCall() || success == null) {
            throw new IllegalArgumentException("Step %s does not call an effect that returns a result".formatted(step));
        }
        requireAtLeast(1, values.length, "The number of results of step " + step);
        for (Object value : values) {
            if (!success.type().isInstance(value)) {
                throw new IllegalArgumentException("A result of step %s must be a %s but was %s"
                        .formatted(step, success.type().getName(), value));
            }
        }
        results.put(step, List.of(values));
        return this;
    }

    /**
     * Lets a step's reply arrive before its event is published. A step that only waits always gets early replies. Use it
     * for a saga that {@linkplain SagaDefinition#matchReplies matches replies by key}. Any other ignores such a reply, so
     * the step can stay in effect after a failure.
     */
    public SagaVerifier<T> repliesEarly(String step) {
        if (step(step).completedBy() == null) {
            throw new IllegalArgumentException("Step %s has no completesOn(…), so it gets no reply".formatted(step));
        }
        earlySteps.add(step);
        return this;
    }

    /**
     * Accepts what the verifier can only suspect about a step or loop: a compensation that lacks the values of a reply, a
     * repeated command, an update that contradicts it, data that grows, a loop without an end, or a
     * {@linkplain Verification#warnings warning}.
     */
    public SagaVerifier<T> accept(String step) {
        accepted.add(step(step).name());
        return this;
    }

    /** Sets how the saga's data is converted to JSON, if the service does not use Warren's default mapper. */
    public SagaVerifier<T> codec(EventCodec codec) {
        this.codec = Objects.requireNonNull(codec, "codec");
        return this;
    }

    /** Lets a caller or an operator cancel the instance at any time. Events in {@code cancelsOn} are always explored. */
    public SagaVerifier<T> cancellation() {
        isCancelled = true;
        return this;
    }

    /** Sets how often in a run an operator retries or skips a step, or marks it as compensated. The default is 0. */
    public SagaVerifier<T> operatorActions(int most) {
        operatorActions = requireAtLeast(0, most, "operatorActions");
        return this;
    }

    /** Limits the retries of each step and compensation; see {@link SagaDefinition#limitRetries}. The default is 1. */
    public SagaVerifier<T> retries(int most) {
        retries = requireAtLeast(0, most, "retries");
        return this;
    }

    /**
     * Sets how many steps of one run may time out, throw, fail to compensate or need an operator. The others succeed or
     * refuse, in any order. The default is all steps of a saga with up to three and no list, and otherwise 2.
     */
    public SagaVerifier<T> faultySteps(int most) {
        faultySteps = requireAtLeast(1, most, "faultySteps");
        return this;
    }

    /**
     * Sets how many iterations of each loop are explored. The default is 3. A loop that ends within 100 is then
     * followed in one order.
     */
    public SagaVerifier<T> iterations(int most) {
        iterations = requireAtLeast(1, most, "iterations");
        return this;
    }

    /** Sets how often each class of update arrives in a run. The default is 1. */
    public SagaVerifier<T> updates(int most) {
        updates = requireAtLeast(1, most, "updates");
        return this;
    }

    /**
     * Sets the number of states at which the verifier gives up and fails. By default, it gives up after a fixed amount of
     * work, which takes about ten seconds.
     */
    public SagaVerifier<T> maxStates(int most) {
        return budget(Budget.ofStates(requireAtLeast(1, most, "maxStates")));
    }

    SagaVerifier<T> budget(Budget most) {
        budget = most;
        return this;
    }

    /** Visits every distinct state, to test the reductions. */
    SagaVerifier<T> unreduced() {
        reduction = StepsKeys.Reduction.NONE;
        return this;
    }

    /** Plants a bug in the rules that all definitions share, to test the verifier. */
    SagaVerifier<T> mutate(UnaryOperator<Decider<String, SagaState<T>, SagaInput, SagaCall>> wrapper) {
        mutation = wrapper;
        return this;
    }

    /**
     * Explores every state within the bounds, and prints the result to standard output. It blocks until it is done.
     *
     * <p>To run the printed story, supply the variable {@code saga}, and any value that it shows as {@code null}
     * because it was neither a record nor parsable from text.
     *
     * @throws AssertionError for a fault, with the shortest sequence that shows it as a {@link Story}; or if the search
     *     reaches {@link #maxStates}, with what it has covered and the bounds with which it finishes
     * @throws IllegalArgumentException if a reply or result cannot be created, or a sample reply has another key
     */
    public Verification verify() {
        var bounds = new SearchBounds(retries, updates, iterations, operatorActions, faultySteps);
        var result = new SagaSearch<>(this).run(bounds, budget, reduction);
        System.out.println(result);
        return result;
    }

    private Step<T> step(String name) {
        return model.steps().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Saga %s has no step \"%s\"; its steps are %s"
                        .formatted(
                                saga.name(),
                                name,
                                model.steps().stream().map(Step::name).toList())));
    }
}
