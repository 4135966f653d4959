package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;

import dev.warren.messaging.Decision;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.PublishedEvent;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A working copy of one saga instance, which collects the changes, events and calls of one decision. */
final class WorkingInstance<T> {

    final Instant now;
    final Execution<T> execution;
    SagaStatus status;
    boolean ended;

    /** When the input would have been applied if nothing had delayed it. */
    Instant occurredAt;

    /** A function may reject a kept reply, like one that has just arrived. */
    boolean isApplyingKeptReply;

    @Nullable
    String reason;

    final Occurrences<T> occurrences;
    private final String key;
    private final SagaState<T> before;
    private final Map<String, StepState> steps;
    private final List<PublishedEvent> events = new ArrayList<>();
    private final List<SagaCall> calls = new ArrayList<>();
    private @Nullable T data;

    WorkingInstance(
            Occurrences<T> occurrences, String key, @Nullable SagaState<T> state, Instant now, Execution<T> execution) {
        this.occurrences = occurrences;
        this.key = key;
        this.now = now;
        this.execution = execution;
        occurredAt = execution.occurredAt(now);
        before = state != null ? state : new SagaState<>(SagaStatus.NOT_STARTED, null, Map.of(), null, false, 0);
        status = before.status();
        data = before.data();
        reason = before.reason();
        ended = before.ended();
        steps = new HashMap<>(before.steps());
        open();
    }

    /** Until the decision ends, a parked step does not keep the others from running. */
    void open() {
        status = status == SagaStatus.PARKED && reason == null ? SagaStatus.RUNNING : status;
        steps.remove(SagaState.END);
    }

    T data() {
        return Objects.requireNonNull(data, "The saga has not started");
    }

    void data(T next) {
        execution.changed(Objects.requireNonNull(next, "A function that updates the saga's data returned null"));
        data = next;
    }

    /** Runs a function of the definition. Returns null, or the problem for which the instance is to be parked. */
    @Nullable
    String attempt(Runnable function) {
        return attempt(function, true);
    }

    /** @param mayReject whether a {@link NonRetryableException} rejects the message that is being applied */
    private @Nullable String attempt(Runnable function, boolean mayReject) {
        try {
            function.run();
            return null;
        } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
            boolean rejects = e instanceof NonRetryableException;
            String problem = execution.problem(rejects && !mayReject ? new IllegalStateException(e) : e);
            if (problem == null) {
                throw e;
            }
            data = data == null ? null : execution.restore(data);
            if (isApplyingKeptReply && rejects && mayReject) {
                throw e;
            }
            return problem;
        }
    }

    /** Returns whether an earlier decision has sent the step's request. */
    boolean wasRequested(Step<T> step) {
        return before.step(step.name()).attempts() > 0;
    }

    boolean wasParkedAtEnd() {
        return before.steps().containsKey(SagaState.END);
    }

    void parkAtEnd(String problem) {
        status = SagaStatus.PARKED;
        // The first stack trace stays, so that a later input that changes nothing is still ignored.
        var parked = from(StepState.PENDING)
                .withProblem(problem)
                .in(StepState.Status.PARKED)
                .build();
        steps.put(
                SagaState.END,
                Objects.equals(reason, before.reason()) ? before.steps().getOrDefault(SagaState.END, parked) : parked);
    }

    /** Returns null, or the problem if the function that adds a reply or result to the data has thrown. */
    @Nullable
    String addToData(Step<T> step, Object result) {
        var success = step.success();
        // A stored reply is applied because of another message, which must not be rejected in its place.
        boolean isStored = get(step).reply() == result;
        return success == null
                ? null
                : attempt(
                        () -> new DataChanges<>(this)
                                .reply(step, it -> success.update().apply(it, result)),
                        !isStored);
    }

    void attemptOrPark(Step<T> step, Runnable function) {
        String problem = attempt(function);
        if (problem != null) {
            park(step, problem);
        }
    }

    void park(Step<T> step, String problem) {
        set(step, change(step).withProblem(problem).in(StepState.Status.PARKED));
    }

    boolean hasFailed() {
        return reason != null && status != SagaStatus.NOT_STARTED;
    }

    boolean isWaiting() {
        for (StepState step : steps.values()) {
            if (step.status().isWaiting()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the pivot may have taken effect, so that the saga can only go forward. */
    boolean isCommitted() {
        return occurrences.pivot != null
                && !hasFailed()
                && get(occurrences.pivot).isBeyondReturn();
    }

    /** Returns the steps in order, each as often as it occurs now. */
    List<Step<T>> steps() {
        return occurrences.all(steps);
    }

    /** Returns the steps of the definition. */
    List<Step<T>> defined() {
        return occurrences.defined();
    }

    List<Step<T>> occurrences(Step<T> defined) {
        return occurrences.of(defined, steps);
    }

    /** Returns the sorted names of some stored steps. */
    List<String> names(Predicate<String> wanted) {
        var names = new ArrayList<String>();
        for (String name : steps.keySet()) {
            if (wanted.test(name)) {
                names.add(name);
            }
        }
        names.sort(null);
        return names;
    }

    StepState get(Step<T> step) {
        return get(step.name());
    }

    StepState get(String name) {
        return steps.getOrDefault(name, StepState.PENDING);
    }

    /** The change takes effect when it is passed to {@link #set}. */
    StepChange change(Step<T> step) {
        return from(get(step));
    }

    void set(Step<T> step, StepState state) {
        set(step.name(), state);
    }

    void set(String name, StepState state) {
        steps.put(name, state);
    }

    void set(Step<T> step, StepChange change) {
        set(step.name(), change);
    }

    void set(String name, StepChange change) {
        set(name, change.build());
    }

    void forget(String name) {
        steps.remove(name);
    }

    void set(Step<T> step, StepState.Status next) {
        set(step, change(step).in(next));
    }

    boolean hasStep(StepState.Status wanted) {
        for (StepState step : steps.values()) {
            if (step.status() == wanted) {
                return true;
            }
        }
        return false;
    }

    /** Makes one attempt of a step's action or compensation, and starts its timer. */
    void send(Step<T> step, Step.@Nullable Action<T> action) {
        if (action instanceof Step.Call<T> call && !execution.mayCall(call.effect())) {
            set(step, get(step).status());
            return;
        }
        Instant timeout = now.plus(Objects.requireNonNullElse(step.timeout(), Duration.ZERO))
                .plus(action instanceof Step.Call<T> ? execution.callMargin() : Duration.ZERO);
        StepState sent =
                change(step).sentUntil(step.timeout() == null ? null : timeout).build();
        T basis = new DataChanges<>(this).dataForRequest(sent);
        switch (action) {
            case null -> {}
            case Step.Publish<T> it -> {
                publish(it.request().apply(basis));
                execution.commanded(events.getLast().sequence(), step.name(), sent.request());
            }
            case Step.Call<T> it -> {
                Object request = Objects.requireNonNull(
                        it.request().apply(basis), "The function that creates a request returned null");
                int attempt = sent.round() == 0 ? sent.attempts() : sent.compensations();
                calls.add(new SagaCall(key, step.name(), it.effect(), request, sent.round(), attempt, timeout));
            }
        }
        set(step, sent);
    }

    void publish(Object event) {
        Objects.requireNonNull(event, "The function that creates an event returned null");
        events.add(new PublishedEvent(event, before.sequence() + events.size() + 1, now));
    }

    Decision<SagaState<T>, SagaCall> decision() {
        var after = new SagaState<>(status, data, steps, reason, ended, before.sequence() + events.size());
        return after.equals(before) ? Decision.ignore() : Decision.Decided.of(after, events, calls);
    }
}
