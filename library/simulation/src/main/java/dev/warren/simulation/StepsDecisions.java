package dev.warren.simulation;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes an input to a definition's decider, and hands the events and calls of the decision to the participants. */
record StepsDecisions<T>(
        SagaModel<T> model,
        InstanceSteps<T> instance,
        Decider<String, SagaState<T>, SagaInput, SagaCall> decider,
        DataChecks data,
        RequestChecks<T> requests,
        UpdateChecks<T> updates) {

    Decision<SagaState<T>, SagaCall> decide(StepsWorld<T> world, SagaInput input) {
        data.meter.countDecision(world.saga());
        return decider.decide(world.saga(), input, Story.START_TIME);
    }

    StepsWorld<T> apply(StepsWorld<T> world, SagaInput input) {
        Object before =
                input instanceof SagaInput.Start it ? it.data() : world.saga().data();
        String json = input instanceof SagaInput.Start ? data.json(before) : world.json();
        var decision = decide(world, input);
        data.requireUnchanged(before, json);
        return switch (decision) {
            case Decision.Ignored<SagaState<T>, SagaCall> ignored -> {
                if (input instanceof SagaInput.TimedOut timer) {
                    throw new Finding(
                            "It ignores the timer of step %s, so it can wait forever".formatted(timer.step()));
                }
                yield world;
            }
            case Decision.Contradiction<SagaState<T>, SagaCall> it -> {
                if (update(input) == null) {
                    throw new Finding("It rejects a valid input: " + it.reason());
                }
                updates.rejected(it.reason());
                yield world;
            }
            case Decision.Decided<SagaState<T>, SagaCall> it -> deliver(world, input, it);
        };
    }

    private @Nullable Object update(SagaInput input) {
        Object event = input instanceof SagaInput.Received || input instanceof SagaInput.StartedBy
                ? StepAnswers.payload(input)
                : null;
        return event != null && model.updates().containsKey(event.getClass()) ? event : null;
    }

    private StepsWorld<T> deliver(
            StepsWorld<T> world, SagaInput input, Decision.Decided<SagaState<T>, SagaCall> decision) {
        String json = jsonAfter(world, decision.state(), input.key());
        List<Step<T>> steps = instance.after(world, decision.state());
        var outputs = new StepOutputs(decision);
        var participants = new StepParticipant[steps.size()];
        RunRecord record = world.record();
        Finding fault = input instanceof SagaInput.Skip ? null : unfinishedIteration(world, steps);
        for (int index = 0; index < participants.length; index++) {
            Step<T> step = steps.get(index);
            StepState before = world.saga().step(step.name());
            StepState after = decision.state().step(step.name());
            var delivery = outputs.deliver(step, before, after, participant(world, index, step));
            for (RunRecord.Request request : delivery.requests()) {
                record = requests.sent(record, step, request);
            }
            participants[index] = isRedundant(delivery.participant(), step, decision.state(), input.key())
                    ? delivery.participant().withoutEarlierUndo()
                    : delivery.participant();
            if (isParkedWithoutFailure(step, before, after, input)) {
                fault = new Finding(
                        "Step %s is parked although its compensation has not failed: %s"
                                .formatted(step.name(), after.problem()),
                        "state.step(\"%s\").problem() == null".formatted(step.name()));
            } else if (after.isParkedBeforeCompensation() && (after.attempts() == 0 || step.isControl())) {
                // An exception is thrown here instead of parking a step, so the cause is an update that was kept for
                // it.
                updates.rejected(String.valueOf(after.problem()));
            }
        }
        var next = new StepsWorld<>(
                decision.state(), json, steps, List.of(participants), withFinalEvents(record, outputs.rest()), fault);
        if (fault == null) {
            requests.check(world.saga(), next);
            Optional.ofNullable(update(input)).ifPresent(event -> updates.check(event, world, next));
        }
        return next;
    }

    @SuppressWarnings("ReferenceEquality") // most decisions keep the data, and writing it is slow
    private String jsonAfter(StepsWorld<T> world, SagaState<T> after, String key) {
        T changed = after.data();
        if (changed == null || changed == world.saga().data()) {
            return world.json();
        }
        String json = data.requireSurvivesJson(changed);
        String newKey = String.valueOf(model.key().apply(changed));
        if (!newKey.equals(key)) {
            throw new Finding(
                    "A function changes the key in the data from %s to %s. Keep the key".formatted(key, newKey));
        }
        return json;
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

    private RunRecord withFinalEvents(RunRecord record, List<Object> events) {
        RunRecord next = record;
        for (Object event : events) {
            if (isOf(model.onSuccess(), event) || isOf(model.onFailure(), event)) {
                next = next.afterFinalEvent(event.getClass());
            }
        }
        return next;
    }

    private static boolean isOf(SagaModel.@Nullable Ending<?> ending, Object event) {
        return ending != null && ending.type().isInstance(event);
    }
}
