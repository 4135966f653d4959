package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;

import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The messages that were published after the end of a sleep whose timer still waits for earlier messages.
 * The instance keeps them, because they would lose their order if they were postponed. Each is stored like one of
 * {@link Updates}, with its time, whether it is ordered, and a cancellation's reason in the place of the problem.
 */
record LateMessages<T>(SagaModel<T> model, WorkingInstance<T> saga) {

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

    /** Returns the time of the latest kept ordered message, if that is after the given one. */
    Instant notBeforeKept(Instant time) {
        return kept().stream()
                .filter(it -> Boolean.parseBoolean(fields(it)[1]))
                .map(this::publishedAt)
                .reduce(time, (a, b) -> a.isAfter(b) ? a : b);
    }

    boolean isFull() {
        return kept().size() >= Updates.MOST_KEPT;
    }

    void keepEvent(Object event, Instant publishedAt, boolean isOrdered) throws Transition.RejectedException {
        if (isFull()) {
            throw new Transition.RejectedException("keeps no further event until its sleep has ended");
        }
        keep(from(StepState.PENDING)
                .withReply(event)
                .withProblem(publishedAt + " " + isOrdered)
                .build());
    }

    /** Only the earliest cancellation can have an effect. */
    void keepCancellation(String reason, Instant publishedAt, boolean isOrdered) {
        var cancellation = from(StepState.PENDING)
                .withProblem(publishedAt + " " + isOrdered + " " + reason)
                .build();
        String other = kept().stream()
                .filter(it -> saga.get(it).reply() == null)
                .findFirst()
                .orElse(null);
        if (other == null) {
            keep(cancellation);
        } else if (publishedAt(other).isAfter(publishedAt)) {
            saga.set(other, cancellation);
            saga.execution.kept("it replaces a later cancellation");
        } else {
            saga.execution.ignored("an earlier cancellation is kept already");
        }
    }

    private void keep(StepState message) {
        var all = new ArrayList<>(kept().stream().map(saga::get).toList());
        all.add(message);
        saga.execution.kept("it was published after the end of a sleep, which is applied first");
        kept().forEach(saga::forget);
        for (int i = 0; i < all.size(); i++) {
            Object event = all.get(i).reply();
            saga.set(
                    event != null && isUpdate(event)
                            ? StepNames.earlyUpdate(FIRST_NUMBER + i, event.getClass())
                            : StepNames.lateMessage(FIRST_NUMBER + i),
                    all.get(i));
        }
    }

    /** Applies those that no longer follow a running sleep, each as if it had arrived now. */
    void apply(Transition<T> transition, SagaDecider.Change<Object> receiver) {
        for (String name = next(); name != null; name = next()) {
            Object event = saga.get(name).reply();
            String[] fields = fields(name);
            saga.occurredAt = publishedAt(name);
            saga.forget(name);
            saga.open();
            if (event == null) {
                transition.cancel(fields[2]);
            } else {
                deliver(receiver, event);
            }
            transition.progress().advance();
        }
    }

    private boolean isUpdate(Object event) {
        return model.updates().containsKey(event.getClass());
    }

    private void deliver(SagaDecider.Change<Object> receiver, Object event) {
        try {
            saga.isApplyingKeptReply = !isUpdate(event);
            receiver.apply(event);
        } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
            saga.execution.lateEventFailed(event, saga.occurredAt, e);
        } finally {
            saga.isApplyingKeptReply = false;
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
                && (StepNames.isLateMessage(it) || StepNames.eventOfEarlyUpdate(it) != null));
    }

    private Instant publishedAt(String name) {
        return Instant.parse(fields(name)[0]);
    }

    private String[] fields(String name) {
        return Objects.requireNonNull(saga.get(name).problem()).split(" ", 3);
    }
}
