package dev.warren.simulation;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes an input to a definition's decider, and hands the events and calls of the decision to the participants. */
final class StepsDecisions<T> {

    private final SagaModel<T> model;
    final InstanceSteps<T> instance;
    private final Decider<String, SagaState<T>, SagaInput, SagaCall> decider;

    private final LoopChecks<T> loops;
    private final DataChecks data;
    private final RequestChecks<T> requests;

    StepsDecisions(
            SagaModel<T> model,
            Decider<String, SagaState<T>, SagaInput, SagaCall> decider,
            DataChecks data,
            RequestChecks<T> requests,
            LoopChecks<T> loops) {
        this.instance = requests.instance;
        this.loops = loops;
        this.data = data;
        this.requests = requests;
        this.model = model;
        this.decider = decider;
    }

    Decider<String, SagaState<T>, SagaInput, SagaCall> decider() {
        return decider;
    }

    Decision<SagaState<T>, SagaCall> decide(StepsWorld<T> world, SagaInput input) {
        return decider.decide(world.saga(), input, Story.START_TIME);
    }

    StepsWorld<T> apply(StepsWorld<T> world, SagaInput input) {
        Object before =
                input instanceof SagaInput.Start it ? it.data() : world.saga().data();
        String json = data.json(before);
        var decision = decide(world, input);
        if (decision instanceof Decision.Decided<SagaState<T>, SagaCall> it) {
            data.requireUnchanged(before, json);
            data.requireSurvivesJson(it.state().data());
        }
        return switch (decision) {
            case Decision.Ignored<SagaState<T>, SagaCall> ignored -> {
                if (input instanceof SagaInput.TimedOut timer) {
                    throw new Finding(
                            "It ignores the timer of step %s, so it can wait forever".formatted(timer.step()));
                }
                yield world;
            }
            case Decision.Contradiction<SagaState<T>, SagaCall> it ->
                throw new Finding("It rejects a valid input: " + it.reason());
            case Decision.Decided<SagaState<T>, SagaCall> it -> deliver(world, input, it);
        };
    }

    private StepsWorld<T> deliver(
            StepsWorld<T> world, SagaInput input, Decision.Decided<SagaState<T>, SagaCall> decision) {
        var events = new ArrayList<>();
        for (PublishedEvent published : decision.published()) {
            events.add(published.event());
        }
        List<Step<T>> steps = instance.of(decision.state());
        var participants = new StepParticipant[steps.size()];
        Finding fault = unfinishedIteration(world, steps);
        for (int index = 0; index < participants.length; index++) {
            Step<T> step = steps.get(index);
            StepState before = world.saga().step(step.name());
            StepState after = decision.state().step(step.name());
            StepParticipant participant = participant(world, index, step);
            participant = deliverEvents(step, before, after, events, participant);
            for (SagaCall call : decision.effects()) {
                if (call.step().equals(step.name())) {
                    participant = call.isCompensation()
                            ? participant.askedToUndo(call.round(), call.attempt())
                            : participant.asked(call.attempt());
                }
            }
            participants[index] = isRedundant(participant, step, decision.state(), input.key())
                    ? participant.withoutEarlierUndo()
                    : participant;
            if (isParkedWithoutFailure(step, before, after, input)) {
                fault = new Finding(
                        "Step %s is parked although its compensation has not failed: %s"
                                .formatted(step.name(), after.problem()),
                        "state.step(\"%s\").problem() == null".formatted(step.name()));
            }
        }
        if (fault == null) {
            requests.check(world.saga(), decision.state(), steps);
        }
        loops.observe(world.saga(), decision.state(), steps);
        return new StepsWorld<>(
                decision.state(),
                steps,
                List.of(participants),
                world.updates(),
                finalEvents(world, events),
                world.operatorActions(),
                fault);
    }

    @SuppressWarnings("ReferenceEquality") // each name has one object, and comparing its functions is slow
    private StepParticipant participant(StepsWorld<T> world, int likelyIndex, Step<T> step) {
        for (int i = 0; i < world.steps().size(); i++) {
            int index = (likelyIndex + i) % world.steps().size();
            if (world.steps().get(index) == step) {
                return world.participants().get(index);
            }
        }
        return instance.idle(step);
    }

    /** The steps of an iteration are forgotten when it ends, so they are checked then. */
    private @Nullable Finding unfinishedIteration(StepsWorld<T> world, List<Step<T>> next) {
        for (int index = 0; index < world.steps().size(); index++) {
            Step<T> step = world.steps().get(index);
            if (step.flow().loop() != null
                    && step.waits()
                    && !step.flow().mayBeGivenUp()
                    && world.saga().step(step.name()).attempts() > 0
                    && !world.participants().get(index).is(StepParticipant.Flag.IN_EFFECT)
                    && next.stream().noneMatch(it -> it.name().equals(step.name()))) {
                return new Finding("An iteration has ended, but step %s has not taken effect".formatted(step.name()));
            }
        }
        return null;
    }

    /** Returns whether the answers to an earlier compensation call are ignored, or the same as those to the last one. */
    private boolean isRedundant(StepParticipant participant, Step<T> step, SagaState<T> state, String key) {
        var earlier = participant.earlierUndo();
        var last = participant.undo();
        if (earlier == null || last == null) {
            return false;
        }
        if (earlier.round() == last.round() && earlier.isOvertaken() == last.isOvertaken()) {
            return true;
        }
        var success = new SagaInput.CompensationSucceeded(key, step.name(), earlier.round());
        return earlier.round() > 0 && decider.decide(state, success, Story.START_TIME) instanceof Decision.Ignored;
    }

    /** Steps may publish events of the same class, so the counters of the step's state show whose event it is. */
    private static <T> StepParticipant deliverEvents(
            Step<T> step, StepState before, StepState after, List<Object> events, StepParticipant participant) {
        StepParticipant next = participant;
        if (after.attempts() != before.attempts() && take(events, step.action())) {
            next = step.waits() ? next.asked(1) : next.tookEffect();
        }
        if (step.onlyCompensates() && after.succeeded() && !before.succeeded()) {
            next = next.tookEffect();
        }
        var compensation = step.compensation();
        boolean isSent = after.compensations() != before.compensations() || after.round() != before.round();
        if (compensation != null && isSent && take(events, compensation.action())) {
            next = compensation.waits() ? next.askedToUndo(0, 0) : next.undone();
        }
        return next;
    }

    private static boolean take(List<Object> events, Step.@Nullable Action<?> action) {
        if (action instanceof Step.Publish<?> publish) {
            for (int index = 0; index < events.size(); index++) {
                if (publish.type().isInstance(events.get(index))) {
                    events.remove(index);
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isParkedWithoutFailure(Step<?> step, StepState before, StepState after, SagaInput input) {
        if (after.status() != StepState.Status.PARKED
                || after.round() == 0
                || before.status() == StepState.Status.PARKED) {
            return false;
        }
        boolean hasFailed =
                (input instanceof SagaInput.TimedOut timer && timer.step().equals(step.name()))
                        || (input instanceof SagaInput.CompensationFailed call
                                && call.step().equals(step.name()));
        return !(hasFailed && before.status() == StepState.Status.COMPENSATING && before.sent());
    }

    private List<Class<?>> finalEvents(StepsWorld<T> world, List<Object> events) {
        List<Class<?>> all = world.finalEvents();
        for (Object event : events) {
            if (isOf(model.onSuccess(), event) || isOf(model.onFailure(), event)) {
                all = new ArrayList<>(all);
                all.add(event.getClass());
            }
        }
        return all;
    }

    private static boolean isOf(SagaModel.@Nullable Ending<?> ending, Object event) {
        return ending != null && ending.type().isInstance(event);
    }
}
