package dev.warren.simulation;

import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;

/** Counts the work of a search, in units that take roughly the same time for any saga. Not thread-safe. */
final class WorkMeter {

    private final int unitsPerStep;
    private long units;

    WorkMeter(SagaModel<?> saga) {
        // Each decision binds the items of a list to their step again.
        unitsPerStep = SearchBounds.hasList(saga) ? 3 : 1;
    }

    void countDecision(SagaState<?> state) {
        units += 2 + (long) unitsPerStep * state.steps().size();
    }

    void countJson(int bytes) {
        units += 1 + bytes / 200;
    }

    long units() {
        return units;
    }
}
