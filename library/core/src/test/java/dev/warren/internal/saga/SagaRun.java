package dev.warren.internal.saga;

import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.events.Subjects;
import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes inputs to one instance of a saga, and describes what each of them causes. */
final class SagaRun<T> {

    private SagaDefinition<T> saga;
    Instant now = Instant.parse("2030-01-01T00:00:00Z");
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
        return input(decider(saga).toInput(event, 1));
    }

    /** Stores the instance, and reads it with a definition that then replaces the current one. */
    SagaRun<T> release(SagaDefinition<T> next) {
        return release(next, stored());
    }

    SagaRun<T> release(SagaDefinition<T> next, Program.Columns stored) {
        state = program(next).read(stored.data(), DataFormat.parse(stored.progress()));
        saga = next;
        return this;
    }

    SagaRun<T> restart() {
        return release(saga);
    }

    Program.Columns stored() {
        return program(saga).write(state, Map.of());
    }

    private static <T> StepsProgram<T> program(SagaDefinition<T> saga) {
        var mapper = Jackson2Codec.defaultMapper();
        var codec = new JsonCodec() {
            @Override
            public String write(Object value) throws IOException {
                return mapper.writeValueAsString(value);
            }

            @Override
            public <V> V read(String json, Class<V> type) throws IOException {
                return mapper.readValue(json, type);
            }
        };
        var types = new SagaEventTypes(Map.of(), Map.of(), Map.of(), it -> it);
        return new StepsProgram<>(saga.model(), codec, event -> null, event -> Map.of(), Map.of(), types);
    }

    String answer(String step, Object reply) {
        return input(new SagaInput.Answered(key, step, reply));
    }

    String cancel() {
        return input(new SagaInput.Cancel(key, "cancelled"));
    }

    String retry(String step) {
        return input(new SagaInput.Retry(key, step));
    }

    String skip(String step) {
        return input(new SagaInput.Skip(key, step));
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
        return switch (decider(saga).decide(state, input, now)) {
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

    static <T> SagaDecider<T> decider(SagaDefinition<T> saga) {
        return new SagaDecider<>(
                saga.model(), event -> Subjects.first(event.getClass()).apply(event));
    }
}
