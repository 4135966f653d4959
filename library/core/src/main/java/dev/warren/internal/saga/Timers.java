package dev.warren.internal.saga;

import dev.warren.saga.SagaState;
import dev.warren.saga.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tells the timeouts of a saga's steps, which an outage extends, from their other timers. */
final class Timers {

    private Timers() {}

    static <T> SagaState<T> extendTimeouts(SagaState<T> state, Duration by) {
        SagaState<T> later = state.postponed(by);
        var steps = new HashMap<>(state.steps());
        steps.replaceAll((name, step) -> step.sent() ? later.step(name) : step);
        return new SagaState<>(state.status(), state.data(), steps, state.reason(), state.ended(), state.sequence());
    }

    static @Nullable Instant firstOther(SagaState<?> state) {
        Instant first = null;
        for (StepState step : state.steps().values()) {
            if (!step.sent()
                    && step.due() != null
                    && (first == null || step.due().isBefore(first))) {
                first = step.due();
            }
        }
        return first;
    }

    /** Returns when the oldest running timeout began, or null if none runs. */
    static @Nullable Instant timeoutSince(@Nullable StoredSaga before, SagaState<?> state, Instant now) {
        Instant since = null;
        for (var step : state.steps().entrySet()) {
            if (step.getValue().sent() && step.getValue().due() != null) {
                if (before != null
                        && before.state() instanceof SagaState<?> earlier
                        && Objects.equals(
                                earlier.step(step.getKey()).due(),
                                step.getValue().due())) {
                    return Objects.requireNonNullElse(before.details().timeoutSince(), before.since());
                }
                since = now;
            }
        }
        return since;
    }
}
