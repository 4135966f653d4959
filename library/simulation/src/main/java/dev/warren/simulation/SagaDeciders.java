package dev.warren.simulation;

import dev.warren.Event;
import dev.warren.EventCodec;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.events.Subjects;
import dev.warren.internal.saga.EffectCalls;
import dev.warren.internal.saga.SagaDecider;
import dev.warren.messaging.Effects;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns a saga definition into the decider and the effects that a service would run. */
final class SagaDeciders {

    private SagaDeciders() {}

    static EventCodec defaultCodec() {
        var jackson = new Jackson2Codec(Jackson2Codec.defaultMapper());
        return new EventCodec() {
            @Override
            public byte[] write(Object event) throws IOException {
                return jackson.write(event);
            }

            @Override
            public <T> T read(byte[] json, Class<T> type) throws IOException {
                return type.cast(jackson.read(json, type));
            }
        };
    }

    static <T> SagaDecider<T> of(SagaDefinition<T> saga) {
        return new SagaDecider<>(saga.model(), SagaDeciders::subject);
    }

    static @Nullable Object subject(Object event) {
        Event annotation = event.getClass().getAnnotation(Event.class);
        return annotation == null || annotation.subject().isEmpty()
                ? Subjects.first(event.getClass()).apply(event)
                : Subjects.named(event.getClass(), annotation.subject()).apply(event);
    }

    /** @throws IllegalArgumentException unless each effect of the saga has exactly one handler */
    static Effects<SagaInput, SagaCall> effects(SagaDefinition<?> saga, List<EffectHandler> handlers) {
        var byName = new HashMap<String, EffectHandler>();
        for (EffectHandler handler : handlers) {
            if (byName.put(handler.name(), handler) != null) {
                throw new IllegalArgumentException("The effect %s has two handlers".formatted(handler.name()));
            }
        }
        for (String effect : saga.model().effects()) {
            if (!byName.containsKey(effect)) {
                throw new IllegalArgumentException(
                        "Saga %s calls the effect %s, which has no handler. Pass one from handledBy(…)"
                                .formatted(saga.name(), effect));
            }
        }
        return new EffectCalls(saga.name(), of(saga), byName)::perform;
    }
}
