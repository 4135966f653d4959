package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.saga.SagaModel;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** The sagas of a service, by name. */
@API(status = INTERNAL)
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

    static String sagaOf(String handler) {
        return handler.substring(HANDLER_PREFIX.length());
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    /** Returns the steps of a saga, or empty if it is a hand-written decider. */
    public Optional<SagaModel<?>> model(String name) {
        Program<?, ?, ?> program = get(name);
        return program instanceof StepsProgram<?> steps ? Optional.of(steps.model()) : Optional.empty();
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
}
