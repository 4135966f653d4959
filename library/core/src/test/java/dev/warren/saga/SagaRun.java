package dev.warren.saga;

import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes inputs to one instance of a saga, and describes what each of them causes. */
final class SagaRun<T> {

    private final SagaDefinition<T> saga;
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private String key = "";
    SagaState<T> state;
    List<Object> events = List.of();
    final List<SagaCall> calls = new ArrayList<>();

    SagaRun(SagaDefinition<T> saga) {
        this.saga = saga;
    }

    String start(T data) {
        return input(saga.start(data));
    }

    String receive(Object event) {
        return input(saga.decider().toInput(event, 1));
    }

    /** Advances the time to the next timer and lets it expire. */
    String expire() {
        String step = state.nextDue().orElseThrow();
        now = state.step(step).due();
        return input(new SagaInput.TimedOut(key, step));
    }

    /** Returns the simple names of the published events and the names of the effects, or "ignored". */
    String input(SagaInput input) {
        key = input.key();
        return switch (saga.decider().decide(state, input, now)) {
            case Decision.Ignored<?, ?> ignored -> "ignored";
            case Decision.Contradiction<?, ?> rejected -> rejected.reason();
            case Decision.Decided<SagaState<T>, SagaCall> decided -> {
                state = decided.state();
                events = decided.published().stream().map(PublishedEvent::event).toList();
                calls.addAll(decided.effects());
                yield Stream.concat(
                                events.stream().map(it -> it.getClass().getSimpleName()),
                                decided.effects().stream().map(SagaCall::effect))
                        .collect(Collectors.joining(" "));
            }
        };
    }

    String callReturns() {
        return input(calls.getLast().succeeded(true));
    }

    String callThrows() {
        return input(calls.getLast().failed("broken", false));
    }
}
