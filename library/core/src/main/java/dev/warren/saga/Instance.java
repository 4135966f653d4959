package dev.warren.saga;

import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A working copy of one saga instance, which collects the changes, events and calls of one decision. */
final class Instance<T> {

    final Instant now;
    SagaStatus status;
    boolean ended;

    @Nullable
    String reason;

    private final String key;
    private final SagaState<T> before;
    private final boolean defersCalls;
    private final Map<String, StepState> steps;
    private final List<PublishedEvent> events = new ArrayList<>();
    private final List<SagaCall> calls = new ArrayList<>();
    private @Nullable T data;

    Instance(String key, @Nullable SagaState<T> state, Instant now, boolean defersCalls) {
        this.key = key;
        this.now = now;
        this.defersCalls = defersCalls;
        before = state != null ? state : new SagaState<>(SagaStatus.NOT_STARTED, null, Map.of(), null, false, 0);
        status = before.status();
        data = before.data();
        reason = before.reason();
        ended = before.ended();
        steps = new HashMap<>(before.steps());
    }

    T data() {
        return Objects.requireNonNull(data, "The saga has not started");
    }

    void data(T next) {
        data = Objects.requireNonNull(next, "A function that updates the saga's data returned null");
    }

    StepState get(Step<T> step) {
        return steps.getOrDefault(step.name(), StepState.PENDING);
    }

    void set(Step<T> step, StepState state) {
        steps.put(step.name(), state);
    }

    void set(Step<T> step, StepState.Status next) {
        set(step, get(step).in(next));
    }

    boolean hasStep(StepState.Status wanted) {
        for (StepState step : steps.values()) {
            if (step.status() == wanted) {
                return true;
            }
        }
        return false;
    }

    /** Makes one attempt of a step's action or compensation, and starts its timer. */
    void send(Step<T> step, Step.@Nullable Action<T> action) {
        if (defersCalls && action instanceof Step.Call<T>) {
            set(step, get(step).attemptAt(now));
            return;
        }
        Instant timeout = step.timeout() == null ? now : now.plus(step.timeout());
        StepState sent = get(step).sentUntil(timeout);
        switch (action) {
            case null -> {}
            case Step.Publish<T> it -> publish(it.event().apply(data()));
            case Step.Call<T> it -> {
                Object request = Objects.requireNonNull(
                        it.request().apply(data()), "The function that creates a request returned null");
                int attempt = sent.round() == 0 ? sent.attempts() : sent.compensations();
                calls.add(new SagaCall(key, step.name(), it.effect(), request, sent.round(), attempt, timeout));
            }
        }
        set(step, sent);
    }

    void publish(Object event) {
        Objects.requireNonNull(event, "The function that creates an event returned null");
        events.add(new PublishedEvent(event, before.sequence() + events.size() + 1, now));
    }

    Decision<SagaState<T>, SagaCall> decision() {
        var after = new SagaState<>(status, data, steps, reason, ended, before.sequence() + events.size());
        return after.equals(before) ? Decision.ignore() : Decision.Decided.of(after, events, calls);
    }
}
