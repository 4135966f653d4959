package dev.warren.simulation;

import dev.warren.internal.saga.SagaDecider;
import dev.warren.internal.saga.StepNames;
import dev.warren.messaging.Decision;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs a loop in one order, far beyond the iterations that a search can afford. Not thread-safe. */
final class LoopRun<T> {

    enum Order {
        /** Each step succeeds with its first sample. */
        SUCCESSES,
        /** Each step ends in any way after which the saga continues. */
        ANY_ANSWERS,
        ANY_ANSWERS_AND_UPDATES
    }

    record Setting<T>(SagaDecider<T> decider, InstanceSteps<T> instance, String key, List<SagaInput> updates) {}

    final Order order;

    /** A fixed seed keeps the verdict the same in every run. */
    private final Random random = new Random(1);

    private final Setting<T> setting;
    private final String loop;
    private SagaState<T> saga;
    private boolean isStuck;

    @Nullable
    RuntimeException failure;

    LoopRun(Setting<T> setting, String loop, Order order, SagaState<T> start) {
        this.setting = setting;
        this.loop = loop;
        this.order = order;
        saga = start;
    }

    SagaState<T> saga() {
        return saga;
    }

    int iteration() {
        return saga.step(loop).attempts();
    }

    /** Returns false once the loop has ended, a function has thrown, or the saga waits for something else. */
    boolean continues() {
        return !isStuck && !hasEnded() && saga.status() == SagaStatus.RUNNING;
    }

    boolean hasEnded() {
        return failure != null || saga.step(loop).status() != StepState.Status.COMPLETED;
    }

    /** @param observer receives each input with the state before it */
    void runUntil(int iteration, BiConsumer<SagaState<T>, SagaInput> observer) {
        while (continues() && iteration() < iteration) {
            List<SagaInput> updates = setting.updates();
            boolean isUpdate = order == Order.ANY_ANSWERS_AND_UPDATES && !updates.isEmpty() && random.nextBoolean();
            SagaInput input = isUpdate ? updates.get(random.nextInt(updates.size())) : nextInput();
            SagaState<T> before = saga;
            if (input != null && (apply(input) || failure != null)) {
                observer.accept(before, input);
            } else {
                isStuck = !isUpdate;
            }
        }
    }

    private @Nullable SagaInput nextInput() {
        for (Step<T> step : setting.decider().steps(saga)) {
            if (saga.step(step.name()).status() == StepState.Status.RUNNING) {
                List<SagaInput> inputs = inputs(step);
                return inputs.get(order == Order.SUCCESSES ? 0 : random.nextInt(inputs.size()));
            }
        }
        return null;
    }

    private List<SagaInput> inputs(Step<T> step) {
        var timer = new SagaInput.TimedOut(setting.key(), step.name());
        if (step.isControl()) {
            return List.of(timer);
        }
        StepAnswers answers = setting.instance()
                .answers(setting.decider().stepNamed(StepNames.base(step.name())))
                .forOccurrence(step.name());
        var inputs = new ArrayList<>(answers.successes());
        if (step.flow().is(StepFlow.Trait.HAS_ALTERNATIVE)) {
            inputs.addAll(answers.refusals());
        }
        if (step.flow().mayBeGivenUp() && step.timeout() != null) {
            inputs.add(timer);
        }
        return inputs;
    }

    private boolean apply(SagaInput input) {
        try {
            if (setting.decider().decide(saga, input, Story.START_TIME)
                    instanceof Decision.Decided<SagaState<T>, SagaCall> it) {
                saga = it.state();
                return true;
            }
        } catch (RuntimeException e) {
            failure = e;
        }
        return false;
    }
}
