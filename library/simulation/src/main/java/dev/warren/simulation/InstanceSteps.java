package dev.warren.simulation;

import dev.warren.internal.saga.SagaDecider;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The steps of an instance, which change with its items and iterations, and the answers to each. Not thread-safe. */
final class InstanceSteps<T> {

    final SagaDecider<T> decider;
    private final StepAnswers.Source samples;
    private final Set<String> earlySteps;
    private final Map<List<String>, List<Step<T>>> lists = new HashMap<>();
    private final Map<String, Step<T>> byName = new HashMap<>();
    private final Map<String, StepAnswers> answers = new HashMap<>();

    /** @param earlySteps the steps whose reply may arrive although they have not been sent */
    InstanceSteps(SagaDecider<T> decider, StepAnswers.Source samples, Set<String> earlySteps) {
        this.decider = decider;
        this.samples = samples;
        this.earlySteps = earlySteps;
    }

    /** Returns the same list for the same names, and the same object for each name. */
    List<Step<T>> of(SagaState<T> state) {
        List<Step<T>> steps = decider.steps(state);
        return lists.computeIfAbsent(
                steps.stream().map(Step::name).toList(),
                names -> steps.stream()
                        .map(it -> byName.computeIfAbsent(it.name(), name -> it))
                        .toList());
    }

    /** Like {@link #of}, but faster for a list whose items are known. */
    List<Step<T>> after(StepsWorld<T> before, SagaState<T> state) {
        for (Step<T> step : before.steps()) {
            if (step.flow().items() != null || step.flow().is(StepFlow.Trait.LOOP)) {
                return of(state);
            }
        }
        return before.steps();
    }

    StepAnswers answers(Step<T> step) {
        return answers.computeIfAbsent(step.name(), name -> samples.answers(step));
    }

    StepParticipant idle(Step<T> step) {
        return StepParticipant.idle(
                (step.action() == null && step.completedBy() != null) || earlySteps.contains(step.name()));
    }
}
