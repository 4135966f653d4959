package dev.warren.simulation;

import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Compares the data with which the iterations of each loop begin. Not thread-safe. */
final class LoopChecks<T> {

    private final SagaModel<T> model;
    private final DataChecks json;
    private final Map<String, NavigableMap<Integer, Set<String>>> dataByIteration = new TreeMap<>();
    private boolean hasCompleted;

    LoopChecks(SagaModel<T> model, DataChecks json) {
        this.model = model;
        this.json = json;
    }

    void observe(SagaState<T> before, SagaState<T> after, List<Step<T>> steps) {
        hasCompleted |= after.status() == SagaStatus.COMPLETED;
        for (Step<T> step : steps) {
            int iteration = after.step(step.name()).attempts();
            if (step.flow().is(StepFlow.Trait.LOOP)
                    && iteration > before.step(step.name()).attempts()) {
                dataByIteration
                        .computeIfAbsent(step.name(), it -> new TreeMap<>())
                        .computeIfAbsent(iteration, it -> new HashSet<>())
                        .add(json.json(after.data()));
            }
        }
    }

    boolean hasCompleted() {
        return hasCompleted;
    }

    /** @param mayBeCancelled whether the search has included a cancellation */
    void check(boolean mayBeCancelled, Set<String> accepted) {
        dataByIteration.forEach((loop, iterations) -> {
            var last = iterations.descendingMap().values().stream().limit(3).toList();
            if (last.size() < 3 || accepted.contains(loop)) {
                return;
            }
            if (values(last.get(0)) > values(last.get(1)) && values(last.get(1)) > values(last.get(2))) {
                throw fault(
                        loop,
                        "The data grows with each iteration of loop %s, up to its limit of 1 MiB. Keep a count instead of a list");
            }
            if (last.get(0).equals(last.get(1)) && !hasCompleted && !mayBeCancelled) {
                throw fault(
                        loop,
                        "Loop %s never ends, because no iteration changes what its condition reads. Change the data in a step, or add a cancellation");
            }
        });
    }

    private static int values(Set<String> texts) {
        return texts.stream().mapToInt(it -> it.split(",").length).min().orElse(0);
    }

    private AssertionError fault(String loop, String text) {
        return new AssertionError("Saga %s has a fault. %s; or, if this is intended, call accept(\"%s\")."
                .formatted(model.name(), text.formatted(loop), loop));
    }
}
