package dev.warren.simulation;

import dev.warren.internal.saga.StepNames;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects what keeps the protocol, but is probably a mistake. Not thread-safe. */
final class Warnings<T> {

    private final Set<String> accepted;
    private final Set<String> found = new LinkedHashSet<>();

    Warnings(SagaModel<T> model, Set<String> accepted) {

        this.accepted = accepted;
        for (Step<T> step : model.steps()) {
            if (step.flow().is(Trait.AFTER_PIVOT)
                    && !step.flow().is(Trait.HAS_ALTERNATIVE)
                    && !step.failures().isEmpty()) {
                add(
                        step,
                        "has failsOn(…) after the pivot, where a refusal parks the instance and compensates nothing. Move it before the pivot");
            }
        }
    }

    /** @param data from which the step's compensation is created */
    void checkCompensation(Step<T> step, T data, SagaState<T> state, List<Step<T>> steps) {
        var action = Objects.requireNonNull(step.compensation()).action();
        Object undo = RequestChecks.create(action, data);
        if (undo == null) {
            return;
        }
        if (creates(step.action(), data, action, undo)) {
            add(step, "has a compensation that equals its own request, so it takes effect again. Send what undoes it");
        }
        for (Step<T> other : steps) {
            var compensation = other.compensation();
            String name = StepNames.base(other.name());
            if (compensation != null
                    && !other.name().equals(step.name())
                    && !accepted.contains(name)
                    && state.step(other.name()).attempts() > 0
                    && creates(compensation.action(), data, action, undo)) {
                add(
                        step,
                        "has the same compensation as %s, so the participant cannot tell what to undo. Make them differ"
                                .formatted(
                                        name.equals(StepNames.base(step.name()))
                                                ? "another of its items"
                                                : "step " + name));
            }
        }
        if (action instanceof Step.Publish && step.action() instanceof Step.Publish<T> request) {
            String requested = subject(RequestChecks.create(request, data));
            String undone = subject(undo);
            if (requested != null && undone != null && !requested.equals(undone)) {
                add(
                        step,
                        "has a compensation whose subject is not that of its request. Check the fields of "
                                + action.label());
            }
        }
    }

    private boolean creates(Step.@Nullable Action<T> other, T data, Step.Action<T> action, Object request) {
        return other != null
                && other.label().equals(action.label())
                && request.equals(RequestChecks.create(other, data));
    }

    private static @Nullable String subject(@Nullable Object event) {
        try {
            return event == null ? null : String.valueOf(SagaDeciders.subject(event));
        } catch (IllegalArgumentException onlyTheServiceKnowsIt) {
            return null;
        }
    }

    private void add(Step<T> step, String mistake) {
        String name = StepNames.base(step.name());
        if (!accepted.contains(name)) {
            found.add(Verification.WARNING
                    + "Step %1$s %2$s; or, if this is intended, call accept(\"%1$s\").".formatted(name, mistake));
        }
    }

    List<String> found() {
        return List.copyOf(found);
    }
}
