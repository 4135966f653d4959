package dev.warren.internal.saga;

import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The steps of one instance: a step of the definition occurs once, for each item of a list, or in the current iteration. */
final class Occurrences<T> {

    private final List<Step<T>> steps;
    private final Map<String, Step<T>> byName = new HashMap<>();
    private final boolean anyRecurs;
    final boolean hasUpdates;
    final @Nullable Step<T> pivot;

    Occurrences(SagaModel<T> model) {
        steps = model.steps();
        steps.forEach(step -> byName.put(step.name(), step));
        anyRecurs = steps.stream().anyMatch(it -> it.flow().recurs());
        hasUpdates = !model.updates().isEmpty();
        pivot = steps.stream()
                .filter(it -> it.flow().is(Trait.PIVOT))
                .findFirst()
                .orElse(null);
    }

    /** Returns the steps of the definition. */
    List<Step<T>> defined() {
        return steps;
    }

    List<Step<T>> all(Map<String, StepState> states) {
        return anyRecurs ? steps.stream().flatMap(it -> of(it, states).stream()).toList() : steps;
    }

    /** A step for each item stands for itself until its list is read. */
    List<Step<T>> of(Step<T> step, Map<String, StepState> states) {
        if (step.flow().loop() != null) {
            StepState head = states.getOrDefault(step.flow().loop(), StepState.PENDING);
            return head.status() == StepState.Status.COMPLETED ? List.of(bind(step, "" + head.attempts())) : List.of();
        }
        if (step.flow().items() == null) {
            return List.of(step);
        }
        var items = states.keySet().stream()
                .filter(it -> it.startsWith(step.name() + "["))
                .sorted()
                .flatMap(it -> Stream.ofNullable(StepNames.suffix(it)))
                .map(it -> bind(step, it))
                .toList();
        return items.isEmpty() ? List.of(step) : items;
    }

    /** Returns the step of the definition that a stored name belongs to, or null. */
    @Nullable
    Step<T> definedAs(String name) {
        return byName.get(StepNames.base(name));
    }

    /** Returns whether an instance has sent its pivot, so that its steps are retried without limit. */
    boolean isCommitted(SagaState<?> state) {
        return pivot != null
                && state.reason() == null
                && state.step(pivot.name()).isBeyondReturn();
    }

    /** Returns null if the definition has no such step. */
    @Nullable
    Step<T> named(String name) {
        Step<T> step = definedAs(name);
        String suffix = StepNames.suffix(name);
        return step == null || step.name().equals(name)
                ? step
                : suffix != null && step.flow().recurs() ? bind(step, suffix) : null;
    }

    Step<T> bind(Step<T> step, String suffix) {
        String name = StepNames.occurrence(step.name(), suffix);
        var items = step.flow().items();
        if (items == null) {
            return step.with(name, step.flow());
        }
        Function<T, T> view = viewOf(items, suffix);
        var condition = step.condition();
        var success = step.success();
        var compensation = step.compensation();
        var onTimeout = step.flow().onTimeout();
        return new Step<>(
                name,
                condition == null ? null : data -> condition.test(view.apply(data)),
                step.action() == null ? null : bind(step.action(), view),
                success == null
                        ? null
                        : new Step.Success<>(
                                success.type(),
                                (data, reply) ->
                                        items.data().apply(success.update().apply(view.apply(data), reply))),
                step.failures(),
                step.timeout(),
                step.retries(),
                compensation == null
                        ? null
                        : new Step.Compensation<>(
                                bind(compensation.action(), view), compensation.confirmedBy(), compensation.retries()),
                step.needsNoCompensation(),
                new StepFlow<>(
                        step.flow().traits(),
                        onTimeout == null ? null : data -> items.data().apply(onTimeout.apply(view.apply(data))),
                        null,
                        step.flow().reminders().stream()
                                .map(it -> new StepFlow.Reminder<T>(it.after(), it.type(), view.andThen(it.event())))
                                .toList(),
                        null,
                        null,
                        null));
    }

    @SuppressWarnings("unchecked") // the functions of a step for each item were written for its view, not for the data
    private static <T> Function<T, T> viewOf(StepFlow.Items<T> items, String key) {
        return data -> (T) items.view().apply(data, key);
    }

    private static <T> Step.Action<T> bind(Step.Action<T> action, Function<T, T> view) {
        return switch (action) {
            case Step.Publish<T> it -> new Step.Publish<>(it.type(), view.andThen(it.request()));
            case Step.Call<T> it -> new Step.Call<>(it.effect(), view.andThen(it.request()));
        };
    }
}
