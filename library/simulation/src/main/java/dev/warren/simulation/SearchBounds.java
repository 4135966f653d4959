package dev.warren.simulation;

import dev.warren.saga.SagaModel;
import dev.warren.saga.StepFlow.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The bounds of a {@link SagaVerifier}, named after its methods. */
record SearchBounds(int retries, int updates, int iterations, int operatorActions, int faultySteps) {

    private static final List<String> NAMES =
            List.of("retries", "updates", "iterations", "operatorActions", "faultySteps");

    /** Returns ever wider bounds below these. Each raises one of the bounds that matter for this saga. */
    List<SearchBounds> narrower(SagaModel<?> saga) {
        int[] most = values();
        int[] next = {0, saga.updates().isEmpty() ? updates : 1, hasLoop(saga) ? 1 : iterations, 0, 1};
        var all = new ArrayList<SearchBounds>();
        for (int index = 0; index < next.length; index++) {
            for (; next[index] < most[index]; next[index]++) {
                all.add(new SearchBounds(next[0], next[1], next[2], next[3], next[4]));
            }
        }
        return all;
    }

    /** Returns the calls that turn other bounds into these. */
    String callsAfter(SearchBounds other) {
        return IntStream.range(0, NAMES.size())
                .filter(index -> values()[index] != other.values()[index])
                .mapToObj(index -> "%s(%s)".formatted(NAMES.get(index), values()[index]))
                .collect(Collectors.joining("."));
    }

    private int[] values() {
        return new int[] {retries, updates, iterations, operatorActions, faultySteps};
    }

    List<String> describe(SagaModel<?> saga, boolean hasCancellation) {
        int steps = saga.steps().size();
        var bounds = new ArrayList<>(List.of(
                "One instance, with the given sample data. Timers expire in any order.",
                "Retries of each step and compensation: at most %s.".formatted(retries),
                "Steps that time out, throw or fail to compensate in one run: %s of %s."
                        .formatted(letsAllBeFaulty(saga) ? "all" : "any " + faultySteps, steps),
                "For each step, one duplicate that the saga does not ignore, and two unanswered compensations.",
                "Cancellation: %s. Operator actions: at most %s."
                        .formatted(hasCancellation ? "at any time" : "never", operatorActions)));
        if (hasList(saga)) {
            bounds.add("Lists: the items of the samples. Each item counts as a step.");
        }
        if (hasLoop(saga)) {
            bounds.add(
                    "Iterations of each loop: at most %s. Faulty steps are counted in each. Later iterations run in one order."
                            .formatted(iterations));
        }
        if (!saga.updates().isEmpty()) {
            bounds.add("Updates: %s of each class, at any time.".formatted(updates == 1 ? "one" : updates));
        }
        return bounds;
    }

    boolean letsAllBeFaulty(SagaModel<?> saga) {
        return faultySteps >= saga.steps().size() && !hasList(saga);
    }

    static boolean hasList(SagaModel<?> saga) {
        return saga.steps().stream().anyMatch(it -> it.flow().items() != null);
    }

    static boolean hasLoop(SagaModel<?> saga) {
        return saga.steps().stream().anyMatch(it -> it.flow().is(Trait.LOOP));
    }
}
