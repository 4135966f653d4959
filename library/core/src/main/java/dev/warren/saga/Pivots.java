package dev.warren.saga;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Names the step that keeps an operator from cancelling an instance. */
public final class Pivots {

    private Pivots() {}

    /**
     * Returns the name of the pivot if it may have taken effect.
     *
     * @param failure why the instance failed or was cancelled, or null
     */
    public static Optional<String> passed(SagaModel<?> saga, Map<String, StepState> steps, @Nullable String failure) {
        return saga.steps().stream()
                .filter(it -> failure == null && it.flow().is(StepFlow.Trait.PIVOT))
                .map(Step::name)
                .filter(it -> steps.getOrDefault(it, StepState.PENDING).isBeyondReturn())
                .findFirst();
    }
}
