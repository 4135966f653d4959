package dev.warren.saga;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The updates and cancellations that were published after the end of a sleep whose timer still waits for earlier messages.
 * The instance keeps them, because they would lose their order if they were postponed. Each is stored like one of
 * {@link Updates}, with its time and a cancellation's reason in the place of the problem.
 */
record LateMessages<T>(Instance<T> saga) {

    /** Above the numbers of the other kept updates. */
    private static final int FIRST_NUMBER = 501;

    /** Returns the name of the running sleep whose end is before the time, or null. */
    @Nullable
    String sleepBefore(Instant time) {
        for (Step<T> step : saga.steps()) {
            Instant end = step.flow().wakes() == null ? null : saga.get(step).due();
            if (end != null && end.isBefore(time)) {
                return step.name();
            }
        }
        return null;
    }

    /** Returns the time of the latest kept message, if that is after the given one. */
    Instant notBeforeKept(Instant time) {
        return kept().stream().map(this::publishedAt).reduce(time, (a, b) -> a.isAfter(b) ? a : b);
    }

    void keepUpdate(Object event, Instant publishedAt) throws Transition.RejectedException {
        if (kept().size() >= Updates.MOST_KEPT) {
            throw new Transition.RejectedException("keeps no further update until its sleep has ended");
        }
        keep(StepState.PENDING.withReply(event).withProblem(publishedAt.toString()));
    }

    /** Only the earliest cancellation can have an effect. */
    void keepCancellation(String reason, Instant publishedAt) {
        var others = saga.names(StepNames::isLateCancellation);
        if (others.stream().allMatch(it -> publishedAt(it).isAfter(publishedAt))) {
            others.forEach(saga::forget);
            keep(StepState.PENDING.withProblem(publishedAt + " " + reason));
        }
    }

    private void keep(StepState message) {
        var all = new ArrayList<>(kept().stream().map(saga::get).toList());
        all.add(message);
        kept().forEach(saga::forget);
        for (int i = 0; i < all.size(); i++) {
            Object update = all.get(i).reply();
            saga.set(
                    update == null
                            ? StepNames.lateCancellation(FIRST_NUMBER + i)
                            : StepNames.earlyUpdate(FIRST_NUMBER + i, update.getClass()),
                    all.get(i));
        }
    }

    /** Applies those that no longer follow a running sleep, each as if it had arrived now. */
    void apply(Transition<T> transition) {
        for (String name = next(); name != null; name = next()) {
            Object update = saga.get(name).reply();
            String[] timeAndReason = timeAndReason(name);
            saga.occurredAt = publishedAt(name);
            saga.forget(name);
            saga.open();
            if (update == null) {
                transition.cancel(timeAndReason[1]);
            } else {
                update(transition, update);
            }
            transition.progress().advance();
        }
    }

    private void update(Transition<T> transition, Object event) {
        try {
            transition.update(event);
        } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
            saga.execution.lateUpdateFailed(event, e);
            transition.progress().updates().append(event);
        }
    }

    private @Nullable String next() {
        for (String name : kept()) {
            if (sleepBefore(publishedAt(name)) == null) {
                return name;
            }
        }
        return null;
    }

    private List<String> kept() {
        return saga.names(it -> saga.get(it).problem() != null
                && (StepNames.isLateCancellation(it) || StepNames.eventOfEarlyUpdate(it) != null));
    }

    private Instant publishedAt(String name) {
        return Instant.parse(timeAndReason(name)[0]);
    }

    private String[] timeAndReason(String name) {
        return Objects.requireNonNull(saga.get(name).problem()).split(" ", 2);
    }
}
