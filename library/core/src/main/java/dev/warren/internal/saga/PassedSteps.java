package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;

import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import dev.warren.saga.StepState.Status;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the steps that a release has put before the position of an instance, which would run out of order. Thread-safe. */
record PassedSteps<T>(SagaModel<T> model, Occurrences<T> occurrences) {

    /**
     * Returns an active instance with those steps skipped that it does not run. They are skipped at once, because a
     * later change of the data must not make their conditions true.
     *
     * @throws UnreadableStateException for a step about which the definition says nothing
     */
    SagaState<T> resolve(SagaState<T> saga) {
        T data = saga.data();
        if (data == null || saga.reason() != null || saga.ended()) {
            return saga;
        }
        var skipped = new HashMap<String, StepState>();
        boolean isPassed = false;
        for (List<Step<T>> stage : model.stages().reversed()) {
            boolean hasBegun = false;
            for (Step<T> defined : stage) {
                Boolean runs = runs(defined);
                for (Step<T> step : occurrences.of(defined, saga.steps())) {
                    StepState state = saga.step(step.name());
                    if (state.status() != Status.PENDING) {
                        hasBegun = true;
                    } else if (isPassed && runs == null && wouldRun(step, saga, data)) {
                        throw new UnreadableStateException(
                                ("is past the place of step %1$s, which it has not run. Add .skipIfPassed(\"%1$s\")"
                                                + " to the definition, or .runIfPassed(\"%1$s\") to run it after the current step")
                                        .formatted(defined.name()));
                    } else if (isPassed && !Boolean.TRUE.equals(runs)) {
                        skipped.put(step.name(), from(state).in(Status.SKIPPED).build());
                    }
                }
            }
            isPassed |= hasBegun;
        }
        if (skipped.isEmpty()) {
            return saga;
        }
        saga.steps().forEach(skipped::putIfAbsent);
        return new SagaState<>(saga.status(), data, skipped, null, false, saga.sequence());
    }

    /** A loop that runs although it was passed also runs its steps. Returns null if the definition does not say. */
    private @Nullable Boolean runs(Step<T> step) {
        String loop = step.flow().loop();
        Boolean stated = model.runsIfPassed().get(step.name());
        return stated == null && loop != null && model.runsIfPassed().getOrDefault(loop, false) ? Boolean.TRUE : stated;
    }

    private boolean wouldRun(Step<T> step, SagaState<T> saga, T data) {
        var items = step.flow().items();
        try {
            if (items != null) {
                return items.keys().apply(data).stream()
                        .anyMatch(it -> wouldRun(occurrences.bind(step, it), saga, data));
            }
            if (step.flow().is(Trait.LOOP)) {
                return ForwardSteps.iterates(step, saga.step(step.name()), data);
            }
            return !ForwardSteps.isReplaced(step, occurrences.all(saga.steps()), saga::step)
                    && (step.condition() == null || step.condition().test(data));
        } catch (RuntimeException lacksANewField) {
            return true;
        }
    }
}
