package dev.warren.saga;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * Collects steps that run at the same time; see {@link SagaDefinition#parallel}. Not thread-safe.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public final class ParallelBuilder<T> {

    final List<Step<T>> steps = new ArrayList<>();

    ParallelBuilder() {}

    /** Adds a step; see {@link SagaDefinition#step}. */
    public ParallelBuilder<T> step(String name, Consumer<StepBuilder<T>> step) {
        steps.add(StepBuilder.build(name, step));
        return this;
    }
}
