package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;

import dev.warren.internal.saga.Transition.RejectedException;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import dev.warren.saga.StepState.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** When an update is applied. One that arrives before the start or before its step is stored as a pending step. */
record Updates<T>(SagaModel<T> model, WorkingInstance<T> saga) {

    static final int MOST_KEPT = 100;
    private static final String ADVICE = ". Discard the event or cancel the instance. To ignore or allow such events,"
            + " name the steps in which they apply in updatesOn(…)";

    /** Returns whether the update was applied now. */
    boolean receive(Object event) throws RejectedException {
        if (saga.status == SagaStatus.NOT_STARTED) {
            keep(event);
            return false;
        }
        if (saga.status != SagaStatus.RUNNING || saga.ended) {
            ignore(event, "came after a failure or the end");
            return false;
        }
        // A release can remove the limit of an update that is kept.
        for (String name : kept()) {
            if (limit(event(name)) == null && apply(event(name)) == null) {
                saga.forget(name);
            }
        }
        Set<String> limit = limit(event);
        boolean followsKept = kept().stream().anyMatch(it -> event(it).getClass() == event.getClass());
        if (limit == null || (!followsKept && saga.steps().stream().anyMatch(it -> names(limit, it) && waitsIn(it)))) {
            String conflict = apply(event);
            if (conflict != null) {
                throw new RejectedException(conflict + ADVICE);
            }
            return true;
        }
        if (saga.defined().stream().anyMatch(it -> limit.contains(it.name()) && mayReach(it))) {
            // Only now can it become a dead letter, which an operator can discard without skipping a step.
            String conflict = RequestComparison.orNull(() -> conflict(event, updated(event)));
            if (conflict != null) {
                throw new RejectedException(conflict + ADVICE);
            }
            keep(event);
        } else {
            ignore(event, "came after the last step in which it applies");
        }
        return false;
    }

    private void ignore(Object event, String reason) {
        saga.execution.ignored("the update %s %s".formatted(event.getClass().getSimpleName(), reason));
    }

    private void drop(String kept, String reason) {
        ignore(event(kept), reason);
        saga.forget(kept);
    }

    private boolean waitsIn(Step<T> step) {
        return saga.get(step).status() == Status.RUNNING || saga.get(step).isParkedBeforeCompensation();
    }

    private boolean mayReach(Step<T> defined) {
        String loop =
                defined.flow().is(Trait.LOOP) ? defined.name() : defined.flow().loop();
        return loop != null
                ? saga.get(loop).status() != Status.SKIPPED
                : saga.occurrences(defined).stream()
                        .anyMatch(it -> saga.get(it).status() == Status.PENDING || waitsIn(it));
    }

    private void keep(Object event) throws RejectedException {
        var events = new ArrayList<>(kept().stream().map(this::event).toList());
        if (events.size() >= MOST_KEPT) {
            throw new RejectedException((saga.status == SagaStatus.NOT_STARTED
                            ? "has not started, and keeps at most %s updates until then"
                            : "has not reached the step of this update, and keeps at most %s updates until then")
                    .formatted(MOST_KEPT));
        }
        events.add(event);
        saga.execution.kept(
                "the update waits for " + (saga.status == SagaStatus.NOT_STARTED ? "the start" : "its step"));
        // Numbered again, because those that were applied leave gaps.
        kept().forEach(saga::forget);
        for (int i = 0; i < events.size(); i++) {
            saga.set(
                    StepNames.earlyUpdate(i + 1, events.get(i).getClass()),
                    from(StepState.PENDING).withReply(events.get(i)));
        }
    }

    void applyKeptAtStart() {
        for (String name : kept()) {
            if (model.stages().getFirst().stream().anyMatch(it -> isFor(it, name))) {
                saga.data(updated(event(name)));
                saga.forget(name);
            }
        }
    }

    /** To be called before a step begins. Returns false if an update has parked the step. */
    boolean applyKept(Step<T> step) {
        for (String name : kept()) {
            if (isFor(step, name)) {
                saga.attemptOrPark(step, () -> {
                    String conflict = apply(event(name));
                    if (conflict == null) {
                        saga.forget(name);
                    } else {
                        saga.park(step, "The saga " + conflict + ". Skipping this step drops the update");
                    }
                });
                if (saga.get(step).status() == Status.PARKED) {
                    return false;
                }
            }
        }
        return true;
    }

    /** An operator who skips a step also skips the update that has parked it. */
    void forgetKeptFor(Step<T> step) {
        if (saga.get(step).status() == Status.PARKED) {
            kept().stream()
                    .filter(it -> isFor(step, it))
                    .findFirst()
                    .ifPresent(it -> drop(it, "was skipped with its step"));
        }
    }

    void forgetKeptIfOver() {
        if (saga.ended || saga.hasFailed()) {
            kept().forEach(it -> drop(it, "was kept for a step that is not reached"));
        }
    }

    /** Returns null, or why the update was not applied, to complete the sentence "The saga …". */
    private @Nullable String apply(Object event) {
        T after = updated(event);
        String conflict = conflict(event, after);
        if (conflict == null) {
            new DataChanges<>(saga).update(after, function(event));
        }
        return conflict;
    }

    private @Nullable String conflict(Object event, T after) {
        String clause = new UpdateConflicts<>(saga, saga.data(), after).find(model.stages(), limit(event));
        return clause == null
                ? null
                : "cannot apply %s, because %s".formatted(event.getClass().getSimpleName(), clause);
    }

    private T updated(Object event) {
        return Objects.requireNonNull(
                function(event).apply(saga.execution.copy(saga.data())),
                "A function that updates the saga's data returned null");
    }

    private UnaryOperator<T> function(Object event) {
        var update = Objects.requireNonNull(model.updates().get(event.getClass()));
        return data -> update.apply(data, event);
    }

    private List<String> kept() {
        return model.updates().isEmpty()
                ? List.of()
                : saga.names(it ->
                        StepNames.eventOfEarlyUpdate(it) != null && saga.get(it).problem() == null);
    }

    private Object event(String kept) {
        return Objects.requireNonNull(saga.get(kept).reply());
    }

    private @Nullable Set<String> limit(Object event) {
        return model.updateSteps().get(event.getClass());
    }

    private boolean isFor(Step<T> step, String kept) {
        Set<String> limit = limit(event(kept));
        return limit == null || names(limit, step);
    }

    private static boolean names(Set<String> limit, Step<?> step) {
        String loop = step.flow().loop();
        return limit.contains(StepNames.base(step.name())) || (loop != null && limit.contains(loop));
    }
}
