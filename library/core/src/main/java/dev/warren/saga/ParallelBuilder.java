package dev.warren.saga;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects steps that run at the same time; see {@link SagaDefinition#parallel}. Not thread-safe.
 *
 * @since 0.1.0
 */
public final class ParallelBuilder<T> {

    final List<Step<T>> steps = new ArrayList<>();

    ParallelBuilder() {}

    /** Adds a step; see {@link SagaDefinition#step}. */
    public ParallelBuilder<T> step(String name, Consumer<StepBuilder<T>> step) {
        steps.add(StepBuilder.build(name, step));
        return this;
    }
}
