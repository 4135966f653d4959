package dev.warren.console.internal;

import dev.warren.internal.saga.StepNames;
import dev.warren.internal.spi.Operations;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The repairs that can work on a saga instance.
 *
 * @param steps without the replies that they hold, which are the application's own objects
 * @param pivot the step after which the instance can only go forward, or null if it has not sent one
 */
record SagaActions(List<Progress> steps, @Nullable String pivot, boolean mayCancel) {

    record Progress(
            String name,
            StepState.Status status,
            int attempts,
            boolean mayRetry,
            boolean maySkip,
            boolean mayMarkCompensated,
            @Nullable String problem) {}

    static SagaActions of(Operations operations, SagaInstance instance) {
        var model = operations.sagaModel(instance.saga());
        var defined = new HashMap<String, Step<?>>();
        model.ifPresent(it -> it.steps().forEach(step -> defined.put(step.name(), step)));
        String pivot = model.flatMap(it -> it.sentPivot(instance.steps(), instance.reason()))
                .orElse(null);
        boolean hasFailed = instance.reason() != null;
        var steps = instance.steps().entrySet().stream()
                .map(it -> progress(
                        it.getKey(), it.getValue(), defined.get(StepNames.base(it.getKey())), pivot != null, hasFailed))
                .toList();
        return new SagaActions(
                steps, pivot, model.isPresent() && instance.status().isActive() && !hasFailed && pivot == null);
    }

    /** @param defined null for the final event */
    private static Progress progress(
            String name, StepState state, @Nullable Step<?> defined, boolean isCommitted, boolean hasFailed) {
        boolean onlyWaits = state.status() == StepState.Status.RUNNING
                && (hasFailed || (defined != null && defined.action() == null));
        return new Progress(
                name,
                state.status(),
                state.attempts(),
                state.status().isWaiting() && !onlyWaits,
                defined == null ? state.isParkedBeforeCompensation() : defined.maySkip(state, isCommitted),
                defined != null && defined.mayMarkCompensated(state),
                state.problem());
    }
}
