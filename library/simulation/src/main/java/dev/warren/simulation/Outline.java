package dev.warren.simulation;

import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.util.Arrays;

/** The state of a saga without its counters and its reason, for checks that need not run for each of those. */
record Outline(SagaStatus status, boolean hasFailed, boolean ended, String json, String steps) {

    /** @param json the saga's data */
    static Outline of(SagaState<?> saga, String json) {
        String[] names = saga.steps().keySet().toArray(String[]::new);
        Arrays.sort(names);
        var steps = new StringBuilder();
        for (String name : names) {
            var step = saga.step(name);
            steps.append(name)
                    .append('\0')
                    .append(step.status().ordinal())
                    .append(step.round() > 0 ? 'c' : 'a')
                    .append(step.due() == null ? '-' : step.sent() ? 's' : 'd');
        }
        return new Outline(saga.status(), saga.reason() != null, saga.ended(), json, steps.toString());
    }
}
