package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;

import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import dev.warren.saga.StepState.Snapshots;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Changes the data of an instance without changing what its steps have requested. A step gets a {@link Snapshots
 * snapshot} of the data only when a change concerns it. The items of a list get theirs together and share them, so the
 * stored state does not grow with the square of their number.
 */
@SuppressWarnings("ReferenceEquality") // a version of the data is identified by its object
record DataChanges<T>(WorkingInstance<T> saga) {

    /** Returns the data from which a step creates the next attempt of its action or compensation. */
    T dataForRequest(StepState state) {
        T current = state.round() > 0 ? or(state.snapshots().compensation(), saga.data()) : saga.data();
        return or(state.snapshots().request(), current);
    }

    void keepDataForRequest(Step<T> step) {
        saga.set(step, saga.change(step).withRequestData(saga.execution.copy(saga.data())));
    }

    /** A compensation sees the replies of its own step, and those of others that do not change its step's request. */
    void reply(Step<T> source, UnaryOperator<T> function) {
        if (!saga.occurrences.hasUpdates || source.compensation() == null) {
            change(source, true, function);
            return;
        }
        T requested = saga.execution.copy(dataForCompensation(source, saga.data()));
        change(source, true, function);
        if (!requests().areSame(source.action(), requested, dataForCompensation(source, saga.data()))) {
            keepDataBeforeReply(source, requested);
        }
    }

    /** The items of a list share the data from before the first of their replies. */
    private void keepDataBeforeReply(Step<T> step, T data) {
        Object earliest = saga.defined().stream()
                .filter(it -> it.name().equals(StepNames.base(step.name())))
                .flatMap(it -> saga.occurrences(it).stream())
                .map(it -> saga.get(it).snapshots().beforeReply())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        saga.set(step, saga.change(step).withDataBeforeReply(or(earliest, data)));
    }

    /** The timeout of a step counts as the reply of another step. */
    void timeout(Step<T> source, UnaryOperator<T> function) {
        change(source, false, function);
    }

    /** @param after what the function has returned for a copy of the current data */
    void update(T after, UnaryOperator<T> function) {
        T before = saga.data();
        saga.data(after);
        passOn(concerned(null), null, false, before, results(before, function));
    }

    private void change(Step<T> source, boolean isReply, UnaryOperator<T> function) {
        List<List<Step<T>>> concerned = concerned(isReply ? source : null);
        T before = saga.data();
        saga.data(function.apply(concerned.isEmpty() ? before : saga.execution.copy(before)));
        passOn(concerned, source, isReply, before, results(before, function));
    }

    /**
     * An update needs proof that a step's request stays the same. A reply is also seen unless it contradicts the request.
     *
     * @param source the step whose reply or timeout has changed the data, or null for an update
     */
    private void passOn(
            List<List<Step<T>>> concerned,
            @Nullable Step<T> source,
            boolean isReply,
            T before,
            Function<T, Optional<T>> results) {
        UnaryOperator<T> next = data -> results.apply(data).orElse(data);
        for (List<Step<T>> steps : concerned) {
            boolean isOwn = isReply
                    && source != null
                    && StepNames.base(source.name())
                            .equals(StepNames.base(steps.getFirst().name()));
            boolean isProven = !isOwn
                    && saga.occurrences.hasUpdates
                    && steps.stream().allMatch(it -> keepsRequest(it, before, results));
            if (isProven) {
                steps.forEach(it -> changeDataBeforeReply(it, next));
            }
            boolean isSeen = isOwn
                    || isProven
                    || (source != null && steps.stream().noneMatch(it -> changesWhatIsUndone(it, before, next)));
            protect(steps, source, before, isSeen ? next : UnaryOperator.identity());
        }
    }

    /** The request must stay the same in the data from before the step's reply, and must not change in the data after it. */
    private boolean keepsRequest(Step<T> step, T before, Function<T, Optional<T>> results) {
        if (step.compensation() == null) {
            return true;
        }
        T undone = dataForCompensation(step, before);
        T requested = or(saga.get(step).snapshots().beforeReply(), undone);
        return results.apply(requested)
                        .filter(it -> requests().areSame(step.action(), requested, it))
                        .isPresent()
                && results.apply(undone)
                        .filter(it -> requested == undone || !requests().differ(step.action(), undone, it))
                        .isPresent();
    }

    private void changeDataBeforeReply(Step<T> step, UnaryOperator<T> function) {
        StepState state = saga.get(step);
        if (state.snapshots().beforeReply() != null) {
            T next = function.apply(or(state.snapshots().beforeReply(), saga.data()));
            saga.set(step, from(state).withDataBeforeReply(next));
        }
    }

    /** Applies the function that has just changed the data once to each version. The result is empty if it throws. */
    private Function<T, Optional<T>> results(T before, UnaryOperator<T> function) {
        Map<T, Optional<T>> results = new IdentityHashMap<>();
        results.put(before, Optional.of(saga.data()));
        return data -> results.computeIfAbsent(
                data,
                it -> Optional.ofNullable(RequestComparison.<T>orNull(() -> function.apply(saga.execution.copy(it)))));
    }

    private boolean changesWhatIsUndone(Step<T> step, T before, UnaryOperator<T> next) {
        T data = dataForCompensation(step, before);
        return step.compensation() != null && requests().mayContradict(step.action(), data, next.apply(data));
    }

    private T dataForCompensation(Step<T> step, T current) {
        return or(saga.get(step).snapshots().compensation(), current);
    }

    /** Returns, for each step of the definition, its occurrences that may still send something. */
    private List<List<Step<T>>> concerned(@Nullable Step<T> answered) {
        var all = new ArrayList<List<Step<T>>>();
        for (Step<T> defined : saga.defined()) {
            var steps = new ArrayList<Step<T>>();
            for (Step<T> step : saga.occurrences(defined)) {
                StepState state = saga.get(step);
                if (isSame(step, answered)
                        ? state.snapshots().compensation() != null
                        : state.hasBegun() && (step.compensation() != null || openAction(step) != null)) {
                    steps.add(step);
                }
            }
            if (!steps.isEmpty()) {
                all.add(steps);
            }
        }
        return all;
    }

    /** @param forCompensation returns what a compensation gets after the change, from what it got before */
    private void protect(List<Step<T>> steps, @Nullable Step<T> source, T before, UnaryOperator<T> forCompensation) {
        boolean changesRequest = false;
        var requestData = new ArrayList<@Nullable T>();
        for (Step<T> step : steps) {
            StepState state = saga.get(step);
            T undone = dataForCompensation(step, before);
            T undoneNext = step.compensation() == null ? saga.data() : forCompensation.apply(undone);
            saga.set(step, from(state).withCompensationData(undoneNext == saga.data() ? null : undoneNext));

            var action = isSame(step, source) || state.snapshots().request() != null ? null : openAction(step);
            T basis = state.round() > 0 ? undone : before;
            requestData.add(action == null ? null : basis);
            changesRequest = changesRequest || requests().mayChange(action, basis, dataForRequest(saga.get(step)));
        }
        for (int i = 0; changesRequest && i < steps.size(); i++) {
            StepState state = saga.get(steps.get(i));
            if (requestData.get(i) != null) {
                saga.set(steps.get(i), from(state).withRequestData(requestData.get(i)));
            }
        }
    }

    /** Returns the action or compensation of which another attempt may follow, or null. */
    private Step.@Nullable Action<T> openAction(Step<T> step) {
        StepState state = saga.get(step);
        var compensation = step.compensation();
        if (compensation != null && state.isBeingCompensated()) {
            return compensation.action();
        }
        return state.awaitsAnswer() ? step.action() : null;
    }

    /** After a completion, only the late success of a step that was given up is compensated. */
    void forgetUnneededSnapshots() {
        if (saga.status == SagaStatus.COMPLETED) {
            for (String name : saga.names(it -> !saga.get(it).isGivenUp())) {
                Snapshots kept = saga.get(name).snapshots();
                if (kept.compensation() != null || kept.beforeReply() != null) {
                    saga.set(name, from(saga.get(name)).with(Snapshots.NONE));
                }
            }
        }
    }

    private RequestComparison<T> requests() {
        return new RequestComparison<>(saga.execution);
    }

    private static boolean isSame(Step<?> step, @Nullable Step<?> other) {
        return other != null && step.name().equals(other.name());
    }

    @SuppressWarnings("unchecked") // a snapshot is an earlier version of the data
    private T or(@Nullable Object snapshot, T otherwise) {
        return Objects.requireNonNullElse((T) snapshot, otherwise);
    }
}
