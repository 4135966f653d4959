package dev.warren.internal.saga;

import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The events of a service, as its sagas store them.
 *
 * @param classes by name and by alias
 * @param upcasts the class to which each older one is converted
 * @param upcast converts an event to its newest version
 */
public record SagaEventTypes(
        Map<Class<?>, String> names,
        Map<String, Class<?>> classes,
        Map<Class<?>, Class<?>> upcasts,
        UnaryOperator<Object> upcast) {

    /** Returns the class that an event has after its upcasts, or {@code Void} if the name is unknown. */
    Class<?> current(String name) {
        Class<?> type = classes.getOrDefault(name, Void.class);
        while (upcasts.containsKey(type)) {
            type = upcasts.get(type);
        }
        return type;
    }

    String name(Class<?> type) {
        return names.getOrDefault(type, type.getSimpleName());
    }

    static String withoutVersion(String name) {
        return name.replaceFirst("\\.v\\d+$", "");
    }
}
