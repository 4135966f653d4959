package dev.warren.simulation;

import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepState;
import dev.warren.simulation.LoopRun.Order;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out what a loop does after the iterations that the search explores. Not thread-safe. */
final class LoopChecks<T> {

    /** The search follows a loop this far, to reach the steps after it. */
    private static final int FOLLOWED_ITERATIONS = 100;

    /** Data that still grows after this many iterations has no bound. */
    private static final int GROWING_ITERATIONS = 1_000;

    private static final int MOST_ITERATIONS = 10_000;

    /** Counters gain a few digits, which is no growth. */
    private static final int LEAST_GROWTH = 50;

    private record Origin(String loop, String json) {}

    private final LoopRun.Setting<T> setting;
    private final DataChecks json;
    private final Map<Origin, SagaState<T>> origins = new LinkedHashMap<>();
    private final Map<SagaState<T>, SagaInput> waysOut = new HashMap<>();
    private final Set<Origin> withoutWayOut = new HashSet<>();

    LoopChecks(LoopRun.Setting<T> setting, DataChecks json) {
        this.setting = setting;
        this.json = json;
    }

    /** Notes each value of the data that occurs in the explored iterations. */
    void observe(StepsWorld<T> world, int iterations) {
        for (Step<T> step : world.steps()) {
            if (step.flow().is(StepFlow.Trait.LOOP) && world.saga().status() == SagaStatus.RUNNING) {
                StepState state = world.saga().step(step.name());
                if (state.status() == StepState.Status.COMPLETED && state.attempts() <= iterations) {
                    origins.putIfAbsent(new Origin(step.name(), world.json()), world.saga());
                }
            }
        }
    }

    /** Returns the next input on a short way to the end of a loop, or null if there is none. */
    @Nullable
    SagaInput wayOut(String loop, StepsWorld<T> world) {
        var origin = new Origin(loop, world.json());
        for (Order order : Order.values()) {
            if (waysOut.containsKey(world.saga()) || withoutWayOut.contains(origin)) {
                return waysOut.get(world.saga());
            }
            var way = new HashMap<SagaState<T>, SagaInput>();
            var run = new LoopRun<>(setting, loop, order, world.saga());
            run.runUntil(FOLLOWED_ITERATIONS + 1, way::put);
            if (run.hasEnded()) {
                way.forEach(waysOut::putIfAbsent);
            }
        }
        if (!waysOut.containsKey(world.saga())) {
            withoutWayOut.add(origin);
        }
        return waysOut.get(world.saga());
    }

    /** @param mayBeCancelled whether the search has included a cancellation */
    void check(String saga, boolean mayBeCancelled, Set<String> accepted) {
        var measured = new HashSet<String>();
        origins.forEach((origin, state) -> {
            String loop = origin.loop();
            if (accepted.contains(loop)) {
                return;
            }
            boolean isCommitted = setting.decider().isCommitted(state);
            String fault = measured.add(loop) ? longRunFault(loop, state) : null;
            if (fault == null && (isCommitted || !mayBeCancelled) && !canEnd(loop, state)) {
                fault = "Loop %s never ends from the data %s, because no answer or update makes its condition false. %s"
                        .formatted(
                                loop,
                                origin.json(),
                                isCommitted
                                        ? "After the pivot, no cancellation ends it either, so change the data in a step"
                                        : "Change the data in a step, or add a cancellation");
            }
            if (fault != null) {
                throw new AssertionError("Saga %s has a fault. %s; or, if this is intended, call accept(\"%s\")."
                        .formatted(saga, fault, loop));
            }
        });
    }

    private @Nullable String longRunFault(String loop, SagaState<T> state) {
        var run = new LoopRun<>(setting, loop, Order.SUCCESSES, state);
        int halfway = sizeAt(run, GROWING_ITERATIONS / 2);
        int size = sizeAt(run, GROWING_ITERATIONS + 1);
        if (run.failure != null) {
            return "A function threw %s after %s iterations of loop %s. Correct it"
                    .formatted(run.failure, run.iteration(), loop);
        }
        return run.continues() && size - halfway >= LEAST_GROWTH
                ? "The data grows with each iteration of loop %s, up to its limit of 1 MiB. Keep a count, or only the last entries"
                        .formatted(loop)
                : null;
    }

    private int sizeAt(LoopRun<T> run, int iteration) {
        run.runUntil(iteration, (state, input) -> {});
        return json.json(run.saga().data()).length();
    }

    /** The orders take turns, because one of them usually ends the loop soon. */
    private boolean canEnd(String loop, SagaState<T> state) {
        var runs = Stream.of(Order.values())
                .map(order -> new LoopRun<>(setting, loop, order, state))
                .toList();
        for (int iteration = 10; iteration <= MOST_ITERATIONS; iteration *= 10) {
            for (LoopRun<T> run : runs) {
                run.runUntil(Math.min(iteration, mostIterations(run.order)) + 1, (before, input) -> {});
                if (!run.continues()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static int mostIterations(Order order) {
        return order == Order.SUCCESSES ? MOST_ITERATIONS : MOST_ITERATIONS / 10;
    }
}
