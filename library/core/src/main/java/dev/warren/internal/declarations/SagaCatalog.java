package dev.warren.internal.declarations;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.saga.DeciderProgram;
import dev.warren.internal.saga.JsonCodec;
import dev.warren.internal.saga.Program;
import dev.warren.internal.saga.Programs;
import dev.warren.internal.saga.StepsProgram;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Collects the sagas and effects of a service, and checks that they fit together. */
public final class SagaCatalog {

    /** @param program creates the saga's program from the service's codec and events */
    private record Entry(
            List<Class<?>> consumed,
            List<Class<?>> published,
            List<String> effects,
            BiFunction<JsonCodec, Events, Program<?, ?, ?>> program) {}

    public final Set<String> removed = new HashSet<>();
    public final Set<Class<?>> publishedByDeciders = new HashSet<>();

    /** The class of each saga's data or state, by the saga's name. */
    public final Map<String, Class<?>> types = new HashMap<>();

    public final Map<String, SagaModel<?>> models = new HashMap<>();
    private final Map<String, Entry> sagas = new LinkedHashMap<>();
    private final Map<String, EffectHandler> effects = new HashMap<>();

    public <T> void add(SagaModel<T> saga) {
        types.putIfAbsent(saga.name(), saga.type());
        models.putIfAbsent(saga.name(), saga);
        add(
                saga.name(),
                new Entry(
                        saga.consumed(),
                        saga.published(),
                        saga.effects(),
                        (codec, events) -> new StepsProgram<>(
                                saga,
                                codec,
                                event -> events.definition(event.getClass())
                                        .subject()
                                        .apply(event),
                                new SagaKeyFields(saga, events),
                                effects,
                                events.forSagas())));
    }

    public void add(DeciderDefinition.Model<?, ?, ?> saga) {
        if (saga.effects() != null && saga.onDeadline() == null) {
            throw new IllegalArgumentException(
                    ("Saga %s has effects but no deadline, so a crash or an exception would lose an effect. Add"
                                    + " .deadline(…) to its definition, with an input that requests the effect again")
                            .formatted(saga.name()));
        }
        publishedByDeciders.addAll(saga.published());
        types.putIfAbsent(saga.name(), saga.type());
        add(
                saga.name(),
                new Entry(
                        saga.consumed(),
                        saga.published(),
                        List.of(),
                        (codec, events) -> new DeciderProgram<>(saga, codec)));
    }

    private void add(String name, Entry saga) {
        if (sagas.putIfAbsent(name, saga) != null) {
            throw new IllegalArgumentException("There are two sagas named %s. Rename one of them".formatted(name));
        }
    }

    public void add(EffectHandler effect) {
        if (effects.putIfAbsent(effect.name(), effect) != null) {
            throw new IllegalArgumentException(
                    "The effect %s has two handlers. Remove one, or rename one effect".formatted(effect.name()));
        }
    }

    public Collection<EffectHandler> effects() {
        return effects.values();
    }

    public boolean isEmpty() {
        return sagas.isEmpty();
    }

    /** Returns the events that each saga consumes, by the name of the handler that stands for the saga. */
    public Map<String, List<Class<?>>> consumedByHandler() {
        var consumed = new LinkedHashMap<String, List<Class<?>>>();
        sagas.forEach((name, saga) -> consumed.put(Programs.handlerName(name), saga.consumed()));
        return consumed;
    }

    public Programs programs(CheckedCodec codec, Events events) {
        var json = new JsonCodec() {
            @Override
            public String write(Object value) throws IOException {
                return new String(codec.write(value), StandardCharsets.UTF_8);
            }

            @Override
            public <T> T read(String text, Class<T> type) throws IOException {
                return type.cast(codec.read(text.getBytes(StandardCharsets.UTF_8), type));
            }
        };
        return new Programs(sagas.values().stream()
                .<Program<?, ?, ?>>map(saga -> saga.program().apply(json, events))
                .toList());
    }

    /** @param ofHandlers the events that the service's handlers consume */
    public void requireComplete(Events events, List<? extends Class<?>> ofHandlers) {
        var handled = new HashSet<Class<?>>(ofHandlers);
        sagas.forEach((name, saga) -> handled.addAll(models.containsKey(name) ? List.of() : saga.consumed()));
        ChildSagas.requireCompensations(models.values(), handled);
        models.values().forEach(saga -> new SagaKeyFields(saga, events).requireKeysAsSubjects());
        sagas.forEach((name, saga) -> {
            if (removed.contains(name)) {
                throw new IllegalArgumentException(
                        "Saga %s is passed to both saga(…) and removedSaga(…). Remove one call".formatted(name));
            }
            for (String effect : saga.effects()) {
                if (!effects.containsKey(effect)) {
                    throw new IllegalArgumentException(
                            "Saga %s calls the effect %s, which has no handler. Add one with effect(…)"
                                    .formatted(name, effect));
                }
            }
            for (Class<?> event : saga.published()) {
                if (events.definition(event).ordered()) {
                    throw new IllegalArgumentException(
                            "Saga %s cannot publish the ordered event %s. Remove ordered = true"
                                    .formatted(name, event.getName()));
                }
            }
        });
    }
}
