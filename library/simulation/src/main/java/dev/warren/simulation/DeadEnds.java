package dev.warren.simulation;

import dev.warren.internal.saga.Execution;
import dev.warren.internal.saga.SagaDecider;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.StepFlow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that timers and an operator can end an instance if no participant ever answers again. The bounds of the search
 * do not apply. Not thread-safe.
 */
final class DeadEnds<T> {

    /** Far more than any instance needs, so that only an endless repetition reaches it. */
    private static final int MOST_MOVES = 2_000;

    private final Set<Outline> canEnd = new HashSet<>();
    private final Decider<String, SagaState<T>, SagaInput, SagaCall> decider;
    private final InstanceSteps<T> instance;
    private final DataChecks data;
    private final String key;

    /** @param decider see {@link #parking} */
    DeadEnds(
            Decider<String, SagaState<T>, SagaInput, SagaCall> decider,
            InstanceSteps<T> instance,
            DataChecks data,
            String key) {
        this.decider = decider;
        this.instance = instance;
        this.data = data;
        this.key = key;
    }

    /** Returns a decider in which a function that throws parks the instance, as in a service. */
    static <T> Decider<String, SagaState<T>, SagaInput, SagaCall> parking(SagaDecider<T> decider) {
        return new Decider<>() {
            @Override
            public String key(SagaInput input) {
                return input.key();
            }

            @Override
            public Decision<SagaState<T>, SagaCall> decide(@Nullable SagaState<T> state, SagaInput input, Instant now) {
                return decider.decide(state, input, now, new Execution<>() {
                    @Override
                    public String problem(Throwable failure) {
                        return failure.toString();
                    }
                });
            }
        };
    }

    /** @throws Finding if the instance cannot be ended */
    void check(SagaState<T> start, Outline outline) {
        var passed = new ArrayList<Outline>();
        SagaState<T> saga = start;
        Outline at = outline;
        while (saga.status().isActive() && !canEnd.contains(at)) {
            passed.add(at);
            SagaState<T> next = next(saga);
            if (next == null || passed.size() > MOST_MOVES) {
                throw new Finding(
                        "It can wait forever in a dead end: without an answer it stays in the steps %s, and no operator can cancel it, skip a step or mark one as compensated"
                                .formatted(saga.waitingIn()));
            }
            saga = next;
            at = Outline.of(saga, data.json(saga.data()));
        }
        canEnd.addAll(passed);
    }

    /** Returns the state after the first repair that has an effect, or else after a timer. */
    private @Nullable SagaState<T> next(SagaState<T> saga) {
        List<String> waiting = saga.waitingIn();
        var inputs = new ArrayList<SagaInput>(List.of(new SagaInput.Cancel(key, "cancelled by an operator")));
        instance.of(saga).stream()
                .filter(it -> it.flow().is(StepFlow.Trait.LOOP))
                .forEach(loop -> inputs.add(new SagaInput.Skip(key, loop.name())));
        for (String step : waiting) {
            inputs.addAll(List.of(new SagaInput.MarkCompensated(key, step), new SagaInput.Skip(key, step)));
        }
        waiting.forEach(step -> inputs.add(new SagaInput.TimedOut(key, step)));
        return inputs.stream()
                .map(input -> after(saga, input))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable SagaState<T> after(SagaState<T> saga, SagaInput input) {
        data.meter.countDecision(saga);
        return decider.decide(saga, input, Story.START_TIME) instanceof Decision.Decided<SagaState<T>, SagaCall> it
                ? it.state()
                : null;
    }
}
