package dev.warren.simulation;

import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepFlow.Trait;
import java.time.Duration;
import java.util.List;

/** The faults that a saga definition shows without a search. */
final class DefinitionChecks {

    private DefinitionChecks() {}

    /** The search finds a missing compensation only if the step runs with the samples and something fails later. */
    static void requireCompensations(SagaModel<?> saga) {
        for (Step<?> step : saga.steps()) {
            if (step.compensation() == null && !step.needsNoCompensation() && !isFinal(step)) {
                throw new AssertionError("Saga %s has a fault. Step %s has no compensation. %s."
                        .formatted(saga.name(), step.name(), StepsChecks.ADD_COMPENSATION));
            }
        }
    }

    static <T> void requireRemindersInTime(SagaModel<T> saga) {
        for (Step<T> step : saga.steps()) {
            Duration timeout = step.timeout();
            for (var reminder : timeout == null || isFinal(step)
                    ? List.<StepFlow.Reminder<T>>of()
                    : step.flow().reminders()) {
                if (reminder.after()
                                .compareTo(RequestChecks.untilLastAttempt(step).plus(timeout))
                        >= 0) {
                    throw new AssertionError(
                            "Saga %s has a fault. Step %s times out before it sends %s. Remind sooner, or wait longer."
                                    .formatted(
                                            saga.name(),
                                            step.name(),
                                            reminder.type().getSimpleName()));
                }
            }
        }
    }

    private static boolean isFinal(Step<?> step) {
        return (step.flow().is(Trait.PIVOT) || step.flow().is(Trait.AFTER_PIVOT))
                && !step.flow().mayBeGivenUp();
    }
}
