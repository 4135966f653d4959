package dev.warren.simulation;

import static dev.warren.simulation.StepParticipant.Flag.COMPENSATION_SENT;
import static dev.warren.simulation.StepParticipant.Flag.IN_EFFECT;
import static dev.warren.simulation.StepParticipant.Flag.SUCCEEDED;

import dev.warren.internal.saga.StepNames;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The rules that every state of a saga definition must obey, and the user's invariants. */
final class StepsChecks<T> {

    static final String ADD_COMPENSATION =
            "Add compensate(…) to the step, or noCompensation() if nothing needs undoing";

    private final SagaModel<T> model;
    private final Invariants<T> invariants;
    private final Set<String> neverRun = new LinkedHashSet<>();
    private boolean hasCompleted;

    StepsChecks(SagaModel<T> model, Invariants<T> invariants) {
        this.model = model;
        this.invariants = invariants;
        model.steps().forEach(step -> neverRun.add(step.name()));
    }

    /** Returns the steps that have not run in any state checked so far. */
    Set<String> neverRun() {
        return neverRun;
    }

    boolean hasCompleted() {
        return hasCompleted;
    }

    void check(StepsWorld<T> world) {
        if (world.fault() != null) {
            throw world.fault();
        }
        SagaState<T> saga = world.saga();
        List<Step<T>> steps = world.steps();
        boolean hasParkedStep = false;
        for (int index = 0; index < steps.size(); index++) {
            Step<T> step = steps.get(index);
            checkStep(step, saga, world.participants().get(index));
            StepState state = saga.step(step.name());
            hasParkedStep |= state.status() == StepState.Status.PARKED || step.isUnanswered(state);
        }
        if (saga.status() == SagaStatus.PARKED && !hasParkedStep) {
            throw new Finding("It is parked although no compensation has failed");
        }
        checkFinalEvent(world);
        invariants.check(saga, world::inEffect);
        hasCompleted |= saga.status() == SagaStatus.COMPLETED;
    }

    private void checkStep(Step<T> step, SagaState<T> saga, StepParticipant participant) {
        String name = step.name();
        StepState state = saga.step(name);
        if (state.attempts() > 0 || state.due() != null || state.status() == StepState.Status.COMPLETED) {
            neverRun.remove(StepNames.base(name));
        }
        if (state.status() == StepState.Status.RUNNING && participant.is(SUCCEEDED)) {
            throw new Finding("Step %s waits for a reply that has already arrived".formatted(name));
        }
        if (saga.reason() != null && step.flow().is(StepFlow.Trait.PIVOT) && participant.is(IN_EFFECT)) {
            throw new Finding("It has failed, but the pivot %s has taken effect".formatted(name));
        }
        if (step.isControl()) {
            return;
        }
        if (saga.status() == SagaStatus.COMPLETED && step.flow().mayBeGivenUp() && state.isGivenUp()) {
            if (participant.is(IN_EFFECT) && !step.needsNoCompensation()) {
                throw new Finding("It has completed without step %s, but that is in effect%s"
                        .formatted(name, step.compensation() == null ? ". " + ADD_COMPENSATION : ""));
            }
            return;
        }
        if (saga.status() == SagaStatus.COMPLETED && participant.is(COMPENSATION_SENT)) {
            throw new Finding("It has completed, but step %s was compensated".formatted(name));
        }
        if (saga.status() == SagaStatus.COMPLETED
                && state.status() != StepState.Status.SKIPPED
                && !participant.is(IN_EFFECT)) {
            throw new Finding("It has completed, but step %s has not taken effect".formatted(name));
        }
        if (saga.status() == SagaStatus.COMPENSATED && participant.is(IN_EFFECT) && !step.needsNoCompensation()) {
            throw step.compensation() != null
                    ? new Finding("It has failed, but step %s is still in effect".formatted(name))
                    : new Finding(
                            "It has failed, but step %s is still in effect. %s".formatted(name, ADD_COMPENSATION),
                            "!state.step(\"%s\").status().name().equals(\"NOT_COMPENSATED\")".formatted(name));
        }
    }

    private void checkFinalEvent(StepsWorld<T> world) {
        SagaStatus status = world.saga().status();
        List<Class<?>> published = world.record().finalEvents();
        boolean mustHaveOne = status == SagaStatus.COMPLETED || status == SagaStatus.COMPENSATED;
        if (published.isEmpty() && !mustHaveOne) {
            return;
        }
        // A late success reopens a saga, which has then already published its event.
        var ending = world.saga().reason() == null ? model.onSuccess() : model.onFailure();
        boolean expectsOne = ending != null && (mustHaveOne || world.saga().ended());
        boolean isRight = ending != null && expectsOne
                ? published.size() == 1 && ending.type().isAssignableFrom(published.getFirst())
                : published.isEmpty();
        if (!isRight) {
            throw new Finding("It is %s and must have published %s, but has published %s"
                    .formatted(
                            status,
                            ending != null && expectsOne
                                    ? ending.type().getSimpleName() + " exactly once"
                                    : "no final event",
                            published.stream().map(Class::getSimpleName).toList()));
        }
    }
}
