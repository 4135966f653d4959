package dev.warren.saga;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The updates that were published after the end of a sleep whose timer still waits for earlier messages. The instance
 * keeps them, because they would lose their order if they were postponed. Each is stored like one of {@link Updates},
 * with its time in the place of the problem.
 */
record LateUpdates<T>(Instance<T> saga) {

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

    /** Returns the time of the latest kept update, if that is after the given one. */
    Instant notBeforeKept(Instant time) {
        return kept().stream().map(this::publishedAt).reduce(time, (a, b) -> a.isAfter(b) ? a : b);
    }

    void keep(Object event, Instant publishedAt) throws Transition.RejectedException {
        List<String> names = kept();
        if (names.size() >= Updates.MOST_KEPT) {
            throw new Transition.RejectedException("keeps no further update until its sleep has ended");
        }
        var all = new ArrayList<>(names.stream().map(saga::get).toList());
        all.add(StepState.PENDING.withReply(event).withProblem(publishedAt.toString()));
        names.forEach(saga::forget);
        for (int i = 0; i < all.size(); i++) {
            saga.set(
                    StepNames.earlyUpdate(
                            FIRST_NUMBER + i,
                            Objects.requireNonNull(all.get(i).reply()).getClass()),
                    all.get(i));
        }
    }

    /** Applies those that no longer follow a running sleep, each as if it had arrived now. */
    void apply(Transition<T> transition) {
        for (String name = next(); name != null; name = next()) {
            Object event = Objects.requireNonNull(saga.get(name).reply());
            saga.occurredAt = publishedAt(name);
            saga.forget(name);
            saga.open();
            try {
                transition.update(event);
            } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
                saga.execution.lateUpdateFailed(event, e);
                transition.progress().updates().append(event);
            }
            transition.progress().advance();
        }
    }

    private @Nullable String next() {
        return kept().stream()
                .filter(it -> sleepBefore(publishedAt(it)) == null)
                .findFirst()
                .orElse(null);
    }

    private List<String> kept() {
        return saga.hasUpdates()
                ? saga.names(it -> saga.get(it).problem() != null && StepNames.eventOfEarlyUpdate(it) != null)
                : List.of();
    }

    private Instant publishedAt(String name) {
        return Instant.parse(Objects.requireNonNull(saga.get(name).problem()));
    }
}
