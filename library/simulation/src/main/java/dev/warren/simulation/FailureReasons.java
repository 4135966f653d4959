package dev.warren.simulation;

import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets a search treat all reasons for a failure as one. Only {@code onFailure} and the user's invariants read a reason,
 * so this tries them afterwards with every reason. A reason may not fit the state in which it is tried, so an objection
 * is no fault yet: the search has to be repeated with the reasons kept apart. Not thread-safe.
 */
final class FailureReasons<T> {

    private final SagaModel<T> model;
    private final Invariants<T> invariants;
    private final Set<String> reasons = new HashSet<>();
    private final Map<Object, Map.Entry<SagaState<T>, Set<String>>> failed = new HashMap<>();

    FailureReasons(SagaModel<T> model, Invariants<T> invariants) {
        this.model = model;
        this.invariants = invariants;
    }

    /** Receives the result of every move, because the search skips a state that has only a new reason. */
    void observeReason(SagaState<T> saga) {
        if (saga.reason() != null) {
            reasons.add(saga.reason());
        }
    }

    void observe(StepsWorld<T> world, Outline outline) {
        SagaState<T> saga = world.saga();
        if (saga.reason() != null && (saga.ended() || !invariants.isEmpty())) {
            Set<String> inEffect = saga.status().isActive() ? Set.of() : world.inEffect();
            failed.putIfAbsent(
                    invariants.isEmpty() ? world.json() : List.of(outline, inEffect), Map.entry(saga, inEffect));
        }
    }

    boolean mayMatter() {
        return failed.values().stream()
                .anyMatch(it -> reasons.stream().anyMatch(reason -> objects(it.getKey(), it.getValue(), reason)));
    }

    private boolean objects(SagaState<T> saga, Set<String> inEffect, String reason) {
        var ending = model.onFailure();
        T data = saga.data();
        try {
            invariants.check(
                    new SagaState<>(saga.status(), data, saga.steps(), reason, saga.ended(), saga.sequence()),
                    () -> inEffect);
            return ending != null
                    && data != null
                    && saga.ended()
                    && ending.event().apply(data, reason) == null;
        } catch (RuntimeException reportedByTheNextSearch) {
            return true;
        }
    }
}
