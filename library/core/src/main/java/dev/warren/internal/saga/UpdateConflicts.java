package dev.warren.internal.saga;

import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import dev.warren.saga.StepState.Status;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds what an update would make untrue about the steps that an instance has reached. */
record UpdateConflicts<T>(WorkingInstance<T> saga, T before, T after) {

    /**
     * Returns the first conflict as a clause, or null. The steps of a loop have none, because the next iteration takes
     * up the change.
     *
     * @param limit the steps to which the update is limited, or null. By naming a later step, a definition states that
     *     the update is meant to follow the earlier ones
     */
    @Nullable
    String find(List<List<Step<T>>> stages, @Nullable Set<String> limit) {
        boolean isCompared = false;
        for (List<Step<T>> stage : before.equals(after) ? List.<List<Step<T>>>of() : stages) {
            isCompared |= limit == null || stage.stream().anyMatch(it -> limit.contains(it.name()));
            for (Step<T> defined : stage) {
                String conflict = defined.flow().loop() == null ? find(defined, isCompared) : null;
                if (conflict != null) {
                    return conflict;
                }
            }
        }
        return null;
    }

    private @Nullable String find(Step<T> defined, boolean isCompared) {
        String conflict = inList(defined);
        for (Step<T> step : saga.occurrences(defined)) {
            if (conflict == null && isCompared && step.flow().items() == null) {
                conflict = step.flow().is(Trait.LOOP) ? inLoop(step) : inStep(step);
            }
        }
        return conflict;
    }

    private @Nullable String inList(Step<T> defined) {
        var items = defined.flow().items();
        boolean isUnread = saga.occurrences(defined).getFirst().name().equals(defined.name())
                && saga.get(defined).status() != Status.SKIPPED;
        if (items == null || isUnread) {
            return null;
        }
        List<String> begun =
                RequestComparison.<List<String>>orNull(() -> items.keys().apply(before));
        if (begun == null) {
            return null;
        }
        List<String> next = items.keys().apply(after);
        for (String key : begun) {
            if (!next.contains(key)) {
                return "the list of step %s has begun, and then no longer has the item %s"
                        .formatted(defined.name(), key);
            }
        }
        return next.size() == begun.size()
                ? null
                : "the list of step %s has begun, and would not run for a new item".formatted(defined.name());
    }

    private @Nullable String inLoop(Step<T> head) {
        StepState state = saga.get(head);
        Predicate<T> iterates = data -> ForwardSteps.iterates(head, state, data);
        return state.status() == Status.SKIPPED && flips(iterates) && iterates.test(after)
                ? "the loop %s has ended, and its condition would hold again".formatted(head.name())
                : null;
    }

    private @Nullable String inStep(Step<T> step) {
        StepState state = saga.get(step);
        if (step.isControl() || state.isGivenUp()) {
            return null;
        }
        var condition = step.condition();
        if ((state.hasBegun() || state.status() == Status.SKIPPED) && condition != null && flips(condition)) {
            return "it would change the condition of step %s, which %s"
                    .formatted(step.name(), state.hasBegun() ? "has begun" : "was skipped");
        }
        boolean isNotification = !step.waits() && step.compensation() == null;
        return state.hasBegun()
                        && !isNotification
                        && new RequestComparison<>(saga.execution).changes(step.action(), before, after)
                ? "it would change what step %s has requested".formatted(step.name())
                : null;
    }

    private boolean flips(Predicate<? super T> condition) {
        Boolean earlier = RequestComparison.<Boolean>orNull(() -> condition.test(before));
        return earlier != null && earlier != condition.test(after);
    }
}
