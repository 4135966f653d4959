package dev.warren.internal.saga;

import dev.warren.saga.SagaState;
import dev.warren.saga.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tells the timeouts of a saga's steps, which an outage extends, from their other timers. */
final class Timers {

    private Timers() {}

    /** Returns a copy in which the timers of some steps expire later. */
    static <T> SagaState<T> postpone(SagaState<T> state, Duration by, Predicate<StepState> which) {
        var steps = new HashMap<>(state.steps());
        steps.replaceAll((name, step) -> step.due() != null && which.test(step)
                ? StepChange.from(step).withDue(step.due().plus(by)).build()
                : step);
        return new SagaState<>(state.status(), state.data(), steps, state.reason(), state.ended(), state.sequence());
    }

    /** Returns when the first timer of some steps expires, or null. */
    static @Nullable Instant first(SagaState<?> state, Predicate<StepState> which) {
        Instant first = null;
        for (StepState step : state.steps().values()) {
            if (which.test(step)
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
