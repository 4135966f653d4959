package dev.warren.internal.saga;

import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The sagas of a service, by name. */
public final class Programs {

    /** Each saga consumes through a named handler, which gives it a queue, inbox entries and dead letters. */
    private static final String HANDLER_PREFIX = "saga.";

    private final Map<String, Program<?, ?, ?>> byName = new TreeMap<>();

    public Programs(List<Program<?, ?, ?>> programs) {
        programs.forEach(program -> byName.put(program.name(), program));
    }

    public static String handlerName(String saga) {
        return HANDLER_PREFIX + saga;
    }

    public static boolean isSaga(String handler) {
        return handler.startsWith(HANDLER_PREFIX);
    }

    static String sagaOf(String handler) {
        return handler.substring(HANDLER_PREFIX.length());
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    /** Returns the steps of a saga, or empty if it is a hand-written decider. */
    public Optional<SagaModel<?>> model(String name) {
        var steps = steps(name);
        return steps == null ? Optional.empty() : Optional.of(steps.model());
    }

    /** Returns null for a hand-written decider. */
    @Nullable
    StepsProgram<?> steps(String name) {
        Program<?, ?, ?> program = get(name);
        return program instanceof StepsProgram<?> steps ? steps : null;
    }

    /** Returns the effects for which the calls of an instance wait. */
    Set<String> queuedFor(String name, Object state) {
        var steps = steps(name);
        return steps != null && state instanceof SagaState<?> it ? steps.queuedFor(it) : Set.of();
    }

    public List<KnownDefinitions.Own> definitions() {
        return byName.values().stream()
                .map(program -> program instanceof StepsProgram<?> it
                        ? Fingerprint.of(it.model())
                        : Fingerprint.of(((DeciderProgram<?, ?, ?>) program).model()))
                .toList();
    }

    /** @throws IllegalArgumentException if the service has no such saga */
    @SuppressWarnings("unchecked") // a program gets only the states, inputs and effects that it has produced
    public Program<Object, Object, Object> get(String name) {
        var program = byName.get(name);
        if (program == null) {
            throw new IllegalArgumentException(
                    "The service has no saga \"%s\"; its sagas are %s. Add it with saga(…) on the builder"
                            .formatted(name, names()));
        }
        return (Program<Object, Object, Object>) program;
    }

    /** Returns the sagas that are defined by steps. */
    List<StepsProgram<?>> withSteps() {
        var all = new ArrayList<StepsProgram<?>>();
        names().forEach(name -> Optional.ofNullable(steps(name)).ifPresent(all::add));
        return all;
    }

    List<StepsProgram<?>> withCalls() {
        return withSteps().stream().filter(it -> it.hasCalls).toList();
    }
}
