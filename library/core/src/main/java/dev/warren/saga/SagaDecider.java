package dev.warren.saga;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.internal.saga.Execution;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.saga.SagaInput.CallFailed;
import dev.warren.saga.SagaInput.CallSucceeded;
import dev.warren.saga.SagaInput.Cancel;
import dev.warren.saga.SagaInput.CompensationFailed;
import dev.warren.saga.SagaInput.CompensationSucceeded;
import dev.warren.saga.SagaInput.MarkCompensated;
import dev.warren.saga.SagaInput.Received;
import dev.warren.saga.SagaInput.Resume;
import dev.warren.saga.SagaInput.Retry;
import dev.warren.saga.SagaInput.Start;
import dev.warren.saga.SagaInput.TimedOut;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Runs a {@link SagaDefinition}: maps each input to the {@link Transition} that it causes. */
@API(status = INTERNAL)
public final class SagaDecider<T> implements Decider<String, SagaState<T>, SagaInput, SagaCall> {

    /** The reason of a call's failure that stands for its timeout. */
    public static final String TIMED_OUT = "timed out";

    private interface Change<T> {
        void apply(Transition<T> transition) throws Transition.RejectedException;
    }

    private final SagaModel<T> model;
    private final List<Step<T>> steps;
    private final Map<String, Step<T>> stepsByName = new HashMap<>();
    private final Map<Class<?>, Step<T>> stepsByReply = new HashMap<>();
    private final Function<Object, ? extends @Nullable Object> subjects;

    /** @param subjects returns the subject of an event */
    public SagaDecider(SagaModel<T> model, Function<Object, ? extends @Nullable Object> subjects) {
        this.model = model;
        this.subjects = subjects;
        steps = model.steps();
        for (Step<T> step : steps) {
            stepsByName.put(step.name(), step);
            step.replies().forEach(reply -> stepsByReply.put(reply, step));
        }
    }

    @Override
    public SagaInput toInput(Object event, long sequence) {
        Function<Object, T> start = model.starts().get(event.getClass());
        if (start != null) {
            T data = Objects.requireNonNull(start.apply(event), "The function of startsOn(…) returned null");
            return new Start(SagaModel.keyText(model.name(), model.key().apply(data)), data);
        }
        Function<Object, ?> correlation = model.correlations().get(event.getClass());
        String key =
                SagaModel.keyText(model.name(), correlation == null ? subjects.apply(event) : correlation.apply(event));
        return model.cancellations().contains(event.getClass())
                ? new Cancel(key, "cancelled: " + event.getClass().getSimpleName())
                : new Received(key, event);
    }

    @Override
    public String key(SagaInput input) {
        return input.key();
    }

    @Override
    public Decision<SagaState<T>, SagaCall> decide(@Nullable SagaState<T> state, SagaInput input, Instant now) {
        return decide(state, input, now, new Execution<>() {});
    }

    /** @param defersCalls whether each call is left waiting for a free place instead of being requested */
    public Decision<SagaState<T>, SagaCall> decide(
            @Nullable SagaState<T> state, SagaInput input, Instant now, boolean defersCalls) {
        return decide(state, input, now, new Execution<>() {
            @Override
            public boolean mayCall(String effect) {
                return !defersCalls;
            }
        });
    }

    public Decision<SagaState<T>, SagaCall> decide(
            @Nullable SagaState<T> state, SagaInput input, Instant now, Execution<T> execution) {
        return change(new Instance<>(input.key(), state, now, execution), transition -> {
            switch (input) {
                case Start it -> transition.start(model.type().cast(it.data()));
                case Received it -> receive(transition, it.event());
                case TimedOut it -> transition.timerExpired(step(it.step()));
                case CallSucceeded it -> transition.succeeded(step(it.step()), it.result());
                case CallFailed it -> transition.callFailed(step(it.step()), it, true);
                case SagaInput.CallAbandoned it ->
                    transition.callFailed(
                            step(it.step()),
                            new CallFailed(it.key(), it.step(), it.attempt(), it.reason(), false),
                            false);
                case CompensationSucceeded it -> transition.compensated(step(it.step()), it.round());
                case CompensationFailed it -> transition.compensationFailed(step(it.step()), it);
                case Cancel it -> transition.cancel(it.reason());
                case Retry it when it.step().equals(SagaState.END) -> transition.leaveEnd(false);
                case Retry it -> transition.retry(step(it.step()));
                case MarkCompensated it when it.step().equals(SagaState.END) -> transition.leaveEnd(true);
                case MarkCompensated it -> transition.markCompensated(step(it.step()));
                case Resume it -> transition.sendQueuedCalls();
            }
        });
    }

    /** @param timeout of a call that has started late; null if it has not started, and has to wait for a free place */
    public Decision<SagaState<T>, SagaCall> reschedule(
            @Nullable SagaState<T> state,
            SagaCall call,
            @Nullable Instant timeout,
            Instant now,
            Execution<T> execution) {
        return change(
                new Instance<>(call.key(), state, now, execution),
                transition -> transition.reschedule(step(call.step()), call, timeout));
    }

    private Decision<SagaState<T>, SagaCall> change(Instance<T> instance, Change<T> change) {
        var transition = new Transition<>(model, steps, instance);
        try {
            change.apply(transition);
        } catch (Transition.RejectedException e) {
            return Decision.reject("Saga %s %s".formatted(model.name(), e.getMessage()));
        }
        transition.advance();
        return instance.decision();
    }

    public Step<T> stepNamed(String name) {
        return Objects.requireNonNull(stepsByName.get(name), name);
    }

    /** Returns the step that consumes an event, or null. */
    public @Nullable Step<T> stepOf(Object event) {
        return stepsByReply.get(event.getClass());
    }

    private void receive(Transition<T> transition, Object event) throws Transition.RejectedException {
        Step<T> step = stepsByReply.get(event.getClass());
        if (step == null) {
            throw new Transition.RejectedException(
                    "has no step that consumes " + event.getClass().getName());
        }
        Function<Object, String> failure = step.failures().get(event.getClass());
        if (failure != null) {
            var reason = new StringBuilder();
            String problem = transition.saga().attempt(() -> reason.append(failure.apply(event)));
            // The refusal is certain, so the saga fails even without its reason.
            transition.refused(
                    step,
                    problem == null
                            ? reason.toString()
                            : "%s failed: %s; the function of failsOn(…) threw %s"
                                    .formatted(
                                            step.name(),
                                            event.getClass().getSimpleName(),
                                            problem.lines().findFirst().orElse("")));
        } else if (event.getClass().equals(step.completedBy())) {
            transition.succeeded(step, event);
        } else {
            transition.confirmed(step);
        }
    }

    private Step<T> step(String name) throws Transition.RejectedException {
        Step<T> step = stepsByName.get(name);
        if (step == null) {
            throw new Transition.RejectedException("has no step \"%s\"; its steps are %s"
                    .formatted(name, steps.stream().map(Step::name).toList()));
        }
        return step;
    }
}
