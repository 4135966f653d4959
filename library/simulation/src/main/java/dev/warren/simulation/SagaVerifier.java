package dev.warren.simulation;

import static dev.warren.simulation.Verification.requireAtLeast;
import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.EventCodec;
import dev.warren.messaging.Decider;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepFlow.Trait;
import java.time.Duration;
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
import org.apiguardian.api.API;

/**
 * Checks one instance of a saga definition in every order of replies, timeouts and duplicates, without a broker or
 * database. The participants are derived from the steps: each answers, refuses, stays silent, or answers late or twice.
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
 * <p>It checks that the saga can always end, that every step that took effect is kept or compensated, that no function
 * of the definition throws, and that the final event is published exactly once. For a hand-written decider, use
 * {@link DeciderVerifier}. Not thread-safe.
 *
 * @param <T> the saga's data
 * @since 0.1.0
 */
@API(status = STABLE)
public final class SagaVerifier<T> {

    private static final List<String> ASSUMPTIONS = List.of(
            "A participant that refuses has done nothing for that attempt.",
            "A participant acts once on the attempts of one command or call, which all have the same id.",
            "A participant that takes effect after its compensation, or before it was asked, does answer.",
            "A participant that never replies remembers a compensation that overtakes its command.",
            "A compensation without compensatedOn(…) is carried out, as is any after one that was confirmed.",
            "One compensation undoes all earlier attempts, and is harmless if there is nothing to undo.");

    /** Up to this many steps, a search in which all are faulty takes seconds. */
    private static final int SMALL_SAGA = 3;

    private final SagaDefinition<T> saga;
    private final SagaModel<T> model;
    private final SagaInput.Start start;
    private final List<Object> replies = new ArrayList<>();
    private final Map<String, List<Object>> results = new HashMap<>();
    private final Set<String> earlySteps = new LinkedHashSet<>();
    private final List<Map.Entry<String, Predicate<SagaState<T>>>> invariants = new ArrayList<>();
    private final List<Map.Entry<String, BiPredicate<SagaState<T>, Set<String>>>> endInvariants = new ArrayList<>();
    private UnaryOperator<Decider<String, SagaState<T>, SagaInput, SagaCall>> mutation = UnaryOperator.identity();
    private final Set<String> accepted = new HashSet<>();
    private EventCodec codec = SagaDeciders.defaultCodec();
    private boolean isCancelled;
    private int operatorActions;
    private int retries = 1;
    private int iterations = 3;
    private int faultySteps;
    private int maxStates = Explorer.DEFAULT_MAX_STATES;

    private SagaVerifier(SagaDefinition<T> saga, T sample) {
        this.saga = saga;
        model = saga.model();
        start = (SagaInput.Start) saga.start(sample);
        faultySteps = model.steps().size() <= SMALL_SAGA && !has(it -> it.flow().items() != null) ? SMALL_SAGA : 2;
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
        invariants.add(Map.entry(description, holds));
        return this;
    }

    /**
     * Adds a condition that must hold whenever the instance is completed or compensated.
     *
     * @param holds receives the state, and the names of the steps that are in effect at their participants
     */
    public SagaVerifier<T> atEnd(String description, BiPredicate<SagaState<T>, Set<String>> holds) {
        endInvariants.add(Map.entry(description, holds));
        return this;
    }

    /**
     * Sets sample replies, updates or cancellation events. Several of one class are alternatives, and each is explored. For any
     * other class, the verifier creates a record with the saga's key as its subject.
     */
    public SagaVerifier<T> replies(Object... events) {
        for (Object event : events) {
            if (!model.consumed().contains(event.getClass())
                    || (model.starts().containsKey(event.getClass())
                            && !has(it -> event.getClass().equals(it.completedBy())))) {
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

    /** Lets a step's reply arrive before its event is published. A step that only waits always gets early replies. */
    public SagaVerifier<T> repliesEarly(String step) {
        if (step(step).completedBy() == null) {
            throw new IllegalArgumentException("Step %s has no completesOn(…), so it gets no reply".formatted(step));
        }
        earlySteps.add(step);
        return this;
    }

    /**
     * Accepts what the verifier can only suspect about a step or loop: a compensation that lacks the values of a reply, a
     * repeated command, data that grows, or a loop without an end.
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

    /** Sets how often in a run an operator retries a step or marks it as compensated. The default is 0. */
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
     * refuse, in any order. The default is all steps of a saga with up to three, and 2 for a longer saga.
     */
    public SagaVerifier<T> faultySteps(int most) {
        faultySteps = requireAtLeast(1, most, "faultySteps");
        return this;
    }

    /** Sets how many iterations of each loop are explored. The default is 3. */
    public SagaVerifier<T> iterations(int most) {
        iterations = requireAtLeast(1, most, "iterations");
        return this;
    }

    /** Sets the number of states at which the verifier gives up and fails. The default is 1,000,000. */
    public SagaVerifier<T> maxStates(int most) {
        maxStates = requireAtLeast(1, most, "maxStates");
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
     * @throws AssertionError for a fault, with the shortest sequence that shows it as a {@link Story}; or if the search
     *     reaches {@link #maxStates}
     * @throws IllegalArgumentException if a reply or result cannot be created, or a sample reply has another key
     */
    public Verification verify() {
        var decider = SagaDeciders.of(saga.limitRetries(retries));
        var samples = new StepAnswers.Source(decider, start, replies, results);
        var cancellations = new ArrayList<>(samples.inputs(model.cancellations().stream()));
        if (isCancelled) {
            cancellations.add(new SagaInput.Cancel(start.key(), "cancelled"));
        }
        var instance = new InstanceSteps<>(decider, samples, earlySteps);
        model.steps().forEach(samples::answers);
        ReplyMatching.check(model, model.type().cast(start.data()), start.key(), replies);
        model.steps().forEach(this::requireRemindersInTime);
        var data = new DataChecks(codec);
        var loops = new LoopChecks<>(model, data);
        var requests = new RequestChecks<>(model, instance, data, accepted);
        var checks = new StepsChecks<>(model, invariants, endInvariants);
        var space = new StepsSpace<>(
                saga,
                new StepsSpace.Bounds(retries, faultySteps, operatorActions, iterations),
                new StepsSpace.Inputs(start, cancellations, samples.inputs(model.updates().keySet().stream())),
                new StepsDecisions<>(model, mutation.apply(decider), data, requests, loops),
                checks);
        var bounds = bounds(!cancellations.isEmpty());
        var assumptions = assumptions();
        var found = new Explorer<>("Saga " + saga.name(), space, bounds, assumptions)
                .explore(maxStates, "lower faultySteps(…) or retries(…). The saga's functions must also be pure.");
        requireCompensations();
        loops.check(!cancellations.isEmpty(), accepted);
        if (!loops.hasCompleted()) {
            bounds.add("The saga never completed within these bounds.");
        }
        checks.neverRun().forEach(step -> bounds.add("Step %s never ran with these samples.".formatted(step)));
        var result = new Verification(
                found.name(), found.states(), found.transitions(), found.statesAtBound(), bounds, assumptions);
        System.out.println(result);
        return result;
    }

    /** The search finds a missing compensation only if the step runs with these samples and something fails later. */
    private void requireCompensations() {
        for (Step<T> step : model.steps()) {
            boolean isFinal = (step.flow().is(Trait.PIVOT) || step.flow().is(Trait.AFTER_PIVOT))
                    && !step.flow().mayBeGivenUp();
            if (step.compensation() == null && !step.needsNoCompensation() && !isFinal) {
                throw new AssertionError("Saga %s has a fault. Step %s has no compensation. %s."
                        .formatted(saga.name(), step.name(), StepsChecks.ADD_COMPENSATION));
            }
        }
    }

    private void requireRemindersInTime(Step<T> step) {
        Duration timeout = step.timeout();
        boolean isEndless = (step.flow().is(Trait.PIVOT) || step.flow().is(Trait.AFTER_PIVOT))
                && !step.flow().mayBeGivenUp();
        for (var reminder : timeout == null || isEndless
                ? List.<StepFlow.Reminder<T>>of()
                : step.flow().reminders()) {
            if (reminder.after().compareTo(RequestChecks.untilLastAttempt(step).plus(timeout)) >= 0) {
                throw new AssertionError(
                        "Saga %s has a fault. Step %s times out before it sends %s. Remind sooner, or wait longer."
                                .formatted(
                                        saga.name(),
                                        step.name(),
                                        reminder.type().getSimpleName()));
            }
        }
    }

    private boolean has(Predicate<Step<T>> construct) {
        return model.steps().stream().anyMatch(construct);
    }

    private List<String> assumptions() {
        var all = new ArrayList<>(ASSUMPTIONS);
        if (has(it -> it.flow().is(Trait.PIVOT))) {
            all.add(
                    "From the pivot on, a participant refuses only if no attempt has taken effect, and then none does.");
        }
        if (has(it -> it.waits() && it.timeout() == null)) {
            all.add("The event for a step with noTimeout() does arrive.");
        }
        return all;
    }

    private List<String> bounds(boolean hasCancellation) {
        int steps = model.steps().size();
        var bounds = new ArrayList<>(List.of(
                "One instance, with the given sample data. Timers expire in any order.",
                "Retries of each step and compensation: at most %s.".formatted(retries),
                "Steps that time out, throw or fail to compensate in one run: %s of %s."
                        .formatted(
                                faultySteps >= steps && !has(it -> it.flow().items() != null)
                                        ? "all"
                                        : "any " + faultySteps,
                                steps),
                "For each step, one duplicate that the saga does not ignore, and two unanswered compensations.",
                "Cancellation: %s. Operator actions: at most %s."
                        .formatted(hasCancellation ? "at any time" : "never", operatorActions)));
        if (has(it -> it.flow().items() != null)) {
            bounds.add("Lists: the items of the samples. Each item counts as a step.");
        }
        if (has(it -> it.flow().is(Trait.LOOP))) {
            bounds.add("Iterations of each loop: at most %s. Faulty steps are counted in each.".formatted(iterations));
        }
        if (!model.updates().isEmpty()) {
            bounds.add("Updates: one of each class, at any time.");
        }
        return bounds;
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
