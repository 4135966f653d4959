package dev.warren;

import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import java.util.ArrayList;
import java.util.List;

/** Finds the steps that start another saga of the service, and cannot undo it once it has completed. */
final class ChildSagas {

    private static final String WARNING =
            "Step %s of saga %s starts saga %s, which stays in effect if it has completed when"
                    + " the step is compensated. Let a handler or a further saga carry out the step's compensation, or declare"
                    + " noCompensation()";

    private ChildSagas() {}

    static List<String> warnings(List<SagaModel<?>> sagas) {
        var warnings = new ArrayList<String>();
        for (SagaModel<?> parent : sagas) {
            for (Step<?> step : parent.steps()) {
                sagas.stream()
                        .filter(child -> step.action() instanceof Step.Publish<?> it
                                && child.starts().containsKey(it.type()))
                        .filter(child -> staysInEffect(step, child, sagas))
                        .forEach(child -> warnings.add(WARNING.formatted(step.name(), parent.name(), child.name())));
            }
        }
        return warnings;
    }

    private static boolean staysInEffect(Step<?> step, SagaModel<?> child, List<SagaModel<?>> sagas) {
        var compensation = step.compensation();
        if (compensation == null) {
            return !step.needsNoCompensation()
                    && !step.flow().is(Trait.PIVOT)
                    && !step.flow().is(Trait.AFTER_PIVOT);
        }
        return compensation.action() instanceof Step.Publish<?> undo
                && child.cancellations().contains(undo.type())
                && sagas.stream().noneMatch(it -> it.starts().containsKey(undo.type()));
    }
}
