package dev.warren.internal.saga;

import dev.warren.messaging.Decision;
import dev.warren.saga.SagaForecast;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the deciders of instances forward from deadline to deadline, and adds up what they do. Not thread-safe. */
final class SagaForecaster {

    /** A decider may renew its deadline forever. */
    private static final int MOST_INPUTS = 200;

    private final Programs programs;
    private final Instant now;
    private final Map<SagaStatus, Long> endings = new HashMap<>();
    private final Map<String, Long> actions = new LinkedHashMap<>();
    private long instances;
    private @Nullable Instant from;
    private @Nullable Instant until;

    SagaForecaster(Programs programs, Instant now) {
        this.programs = programs;
        this.now = now;
    }

    SagaForecaster add(StoredSaga stored) {
        instances++;
        SagaStatus ending = stored.state() instanceof UnreadableStateException ? stored.status() : run(stored);
        endings.merge(ending, 1L, Long::sum);
        return this;
    }

    private SagaStatus run(StoredSaga stored) {
        var program = programs.get(stored.key().saga());
        String key = stored.key().key();
        Object state = stored.state();
        Instant time = now;
        for (int inputs = 0; inputs < MOST_INPUTS; inputs++) {
            Optional<Object> assumed = program.assumed(key, stored.state(), state);
            Instant deadline = inputs == 0 ? stored.deadline() : program.deadline(state);
            if (assumed.isEmpty()) {
                if (deadline == null || program.deadline(state) == null) {
                    break;
                }
                time = Collections.max(List.of(time, deadline));
                from = from == null || time.isBefore(from) ? time : from;
                until = until == null || time.isAfter(until) ? time : until;
            }
            Object input = assumed.isPresent() ? assumed.get() : program.onDeadline(key, state);
            Decision<Object, Object> decision;
            try {
                decision = program.decider().decide(state, input, time);
            } catch (RuntimeException functionThrows) {
                return SagaStatus.PARKED;
            }
            if (!(decision instanceof Decision.Decided<Object, Object> decided)) {
                break;
            }
            program.actions(decided).forEach(action -> actions.merge(action, 1L, Long::sum));
            state = decided.state();
            var steps = programs.steps(stored.key().saga());
            if (steps != null && steps.retriesWithoutLimit((SagaState<?>) state)) {
                break;
            }
        }
        return program.status(state);
    }

    SagaForecast result() {
        return new SagaForecast(instances, from, until, endings, actions);
    }
}
