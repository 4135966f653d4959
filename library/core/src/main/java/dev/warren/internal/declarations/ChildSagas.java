package dev.warren.internal.declarations;

import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import java.util.Collection;
import java.util.Set;

/** Refuses a step that starts another saga of the service, and cannot undo it once it has completed. */
final class ChildSagas {

    private static final String REFUSAL = "Step %s of saga %s starts saga %s, which stays in effect if it has completed"
            + " when the step is compensated. Give the step a compensation that a handler or a further saga carries"
            + " out, with compensatedOn(…) if that is in another service. If nothing needs to be undone, give the step"
            + " .noCompensation() instead";

    private ChildSagas() {}

    /** @param handled the events that the service's handlers and deciders consume */
    static void requireCompensations(Collection<SagaModel<?>> sagas, Set<Class<?>> handled) {
        for (SagaModel<?> parent : sagas) {
            for (Step<?> step : parent.steps()) {
                for (SagaModel<?> child : sagas) {
                    if (step.action() instanceof Step.Publish<?> it
                            && child.starts().containsKey(it.type())
                            && staysInEffect(step, child, sagas, handled)) {
                        throw new IllegalArgumentException(REFUSAL.formatted(step.name(), parent.name(), child.name()));
                    }
                }
            }
        }
    }

    private static boolean staysInEffect(
            Step<?> step, SagaModel<?> child, Collection<SagaModel<?>> sagas, Set<Class<?>> handled) {
        var compensation = step.compensation();
        if (compensation == null) {
            return !step.needsNoCompensation()
                    && !step.flow().is(Trait.PIVOT)
                    && !step.flow().is(Trait.AFTER_PIVOT);
        }
        return compensation.action() instanceof Step.Publish<?> undo
                && compensation.confirmedBy() == null
                && child.cancellations().contains(undo.type())
                && !handled.contains(undo.type())
                && sagas.stream().noneMatch(it -> it.starts().containsKey(undo.type()));
    }
}
