package dev.warren.saga;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of one instance of a {@link SagaDefinition}. Immutable.
 *
 * @param data null until the instance has started
 * @param steps by name; a step that has not begun and has no early reply is absent. A step for an item or in a loop
 *     has the item's key or the iteration in its name, as in {@code charge[3]}
 * @param reason why the instance failed or was cancelled, or null
 * @param ended whether it has ended before, so that its final event was published
 * @param sequence the number of events that it has published
 * @since 0.1.0
 */
public record SagaState<T>(
        SagaStatus status,
        @Nullable T data,
        Map<String, StepState> steps,
        @Nullable String reason,
        boolean ended,
        long sequence) {

    /** The step in which an instance is parked if the function of its final event throws. */
    public static final String END = "(end)";

    public SagaState {
        steps = Map.copyOf(steps);
    }

    /** Returns the state of a step. */
    public StepState step(String name) {
        return steps.getOrDefault(name, StepState.PENDING);
    }

    /** Returns the names of the steps in which the instance is waiting, sorted. */
    public List<String> waitingIn() {
        return steps.keySet().stream()
                .filter(name -> step(name).status().isWaiting())
                .sorted()
                .toList();
    }

    /** Returns the name of the step whose timer expires first. */
    public Optional<String> nextDue() {
        return steps.keySet().stream()
                .sorted()
                .filter(name -> step(name).due() != null)
                .min(Comparator.comparing(
                        name -> Objects.requireNonNull(step(name).due())));
    }
}
