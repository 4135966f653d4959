package dev.warren.internal.saga;

import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import dev.warren.saga.StepState.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the changes of a definition after which an active instance would go wrong. Thread-safe. */
final class DefinitionChanges<T> {

    private final SagaModel<T> model;
    private final Occurrences<T> steps;
    private final Map<String, Integer> stages = new HashMap<>();

    DefinitionChanges(SagaModel<T> model, Occurrences<T> steps) {
        this.model = model;
        this.steps = steps;
        for (int i = 0; i < model.stages().size(); i++) {
            for (Step<T> step : model.stages().get(i)) {
                stages.put(step.name(), i);
            }
        }
    }

    /**
     * @param wasCommitted whether the instance had sent its pivot under the definition that stored it
     * @throws UnreadableStateException if the instance cannot continue under this definition
     */
    void requireFit(SagaState<T> saga, boolean wasCommitted) {
        if (wasCommitted && !steps.isCommitted(saga)) {
            throw new UnreadableStateException(
                    "has sent its pivot, and could be compensated now. Keep that step as the pivot until such instances have ended");
        }
        saga.steps().forEach((name, state) -> {
            Step<T> step = steps.definedAs(name);
            if (step != null && StepNames.ownerOfReminder(name) == null) {
                requireSameKind(step, state);
                requireCurrentIteration(step, name, saga);
                if (saga.reason() == null && state.isGivenUp() && !step.flow().mayBeGivenUp()) {
                    requireContinued(step, saga);
                }
            }
        });
    }

    private void requireSameKind(Step<T> step, StepState state) {
        boolean wasOther = step.flow().is(Trait.LOOP)
                ? state.succeeded() || state.status() == Status.RUNNING
                : step.isControl() && state.attempts() > 0;
        if (wasOther) {
            throw new UnreadableStateException(
                    "has begun step %s, which has become a sleep or a loop. Give it a new name, and add removedStep(\"%s\")"
                            .formatted(step.name(), step.name()));
        }
        // A sleep that is still running sends the new step when it ends.
        boolean hasSlept = state.status() == Status.COMPLETED && state.attempts() == 0 && !state.succeeded();
        if (hasSlept && !step.isControl()) {
            throw new UnreadableStateException(
                    "has finished the sleep %s, which has become a step. Give it a new name, and add removedStep(\"%s\")"
                            .formatted(step.name(), step.name()));
        }
    }

    private void requireCurrentIteration(Step<T> step, String name, SagaState<T> saga) {
        String loop = step.flow().loop();
        if (loop != null
                && (saga.step(loop).status() != Status.COMPLETED
                        || !("" + saga.step(loop).attempts()).equals(StepNames.suffix(name)))) {
            throw movedToAnotherLoop(step);
        }
    }

    /** The instance must not go on as if a step had succeeded for which nothing has stood in. */
    private void requireContinued(Step<T> givenUp, SagaState<T> saga) {
        int stage = stages.getOrDefault(givenUp.name(), 0);
        boolean hasContinued = saga.ended()
                || saga.steps().containsKey(SagaState.END)
                || saga.steps().entrySet().stream()
                        .anyMatch(it -> it.getValue().status() != Status.PENDING
                                && stages.getOrDefault(StepNames.base(it.getKey()), -1) > stage);
        if (!hasContinued) {
            throw new UnreadableStateException(
                    ("has given up step %s, and would continue without an alternative to it. Keep an alternative until"
                                    + " such instances have ended, or cancel them first")
                            .formatted(givenUp.name()));
        }
    }

    /**
     * An instance forgets the steps of past iterations, so only the order of the earlier definition shows that a step
     * has run in another loop, and would use the idempotency keys of those iterations again.
     *
     * @param formerOrder the names of the steps of the definition that stored the instance
     */
    void requireSameLoops(SagaState<?> saga, List<String> formerOrder) {
        String formerLoop = null;
        for (String former : formerOrder) {
            String name = StepNames.renamed(former, model.renamedSteps());
            Step<T> step = steps.definedAs(name);
            String loop = step == null ? null : step.flow().loop();
            if (step == null ? saga.step(name).attempts() > 0 : step.flow().is(Trait.LOOP)) {
                formerLoop = name;
            } else if (step != null && loop != null && formerLoop != null && !loop.equals(formerLoop)) {
                // A loop that begins after another was removed continues its numbering.
                boolean reusesNumbers =
                        steps.definedAs(formerLoop) != null || saga.step(loop).attempts() > 0;
                if (reusesNumbers
                        && saga.step(formerLoop).attempts() > 0
                        && saga.step(loop).status() != Status.SKIPPED) {
                    throw movedToAnotherLoop(step);
                }
            }
        }
    }

    private static UnreadableStateException movedToAnotherLoop(Step<?> step) {
        return new UnreadableStateException(
                ("has run step %s, which has moved to another loop. If the loop was only renamed, add renamedStep(…) for"
                                + " it. Otherwise give the step a new name, and add removedStep(\"%s\")")
                        .formatted(step.name(), step.name()));
    }
}
