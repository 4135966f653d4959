package dev.warren.simulation;

import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The user's conditions for a saga definition, each with its description. */
record Invariants<T>(
        List<Map.Entry<String, Predicate<SagaState<T>>>> always,
        List<Map.Entry<String, BiPredicate<SagaState<T>, Set<String>>>> atEnd) {

    boolean isEmpty() {
        return always.isEmpty() && atEnd.isEmpty();
    }

    /** @throws Finding for the first that does not hold */
    void check(SagaState<T> saga, Supplier<Set<String>> inEffect) {
        if (saga.status() != SagaStatus.NOT_STARTED) {
            always.forEach(it -> Finding.unless(() -> it.getValue().test(saga), it.getKey()));
        }
        if (saga.status() == SagaStatus.COMPLETED || saga.status() == SagaStatus.COMPENSATED) {
            atEnd.forEach(it -> Finding.unless(() -> it.getValue().test(saga, inEffect.get()), it.getKey()));
        }
    }
}
