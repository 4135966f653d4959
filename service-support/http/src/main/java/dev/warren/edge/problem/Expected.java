package dev.warren.edge.problem;

import io.micronaut.core.reflect.ReflectionUtils;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a field or a query parameter accepts.
 *
 * @param kind its JSON type, such as {@code a number}
 * @param rule worded to follow its name
 */
public record Expected(String kind, String rule) {

    public static Expected of(@Nullable Class<?> declared) {
        if (declared == null) {
            return new Expected("", "is not valid");
        }
        Class<?> type = ReflectionUtils.getWrapperType(declared);
        if (type == Integer.class || type == Long.class) {
            return new Expected(
                    "a number", "must be a whole number within %s bits".formatted(type == Long.class ? 64 : 32));
        }
        if (Number.class.isAssignableFrom(type)) {
            return new Expected("a number", "must be a number");
        }
        if (type == Boolean.class) {
            return new Expected("a boolean", "must be true or false");
        }
        if (type.isEnum()) {
            return new Expected("a string", "must be one of " + Arrays.toString(type.getEnumConstants()));
        }
        if (type == UUID.class) {
            return new Expected("a string", "must be a UUID");
        }
        if (Temporal.class.isAssignableFrom(type)) {
            return new Expected("a string", "must be a time such as 2026-01-31T12:00:00Z");
        }
        if (type == String.class) {
            return new Expected("a string", "must be a string");
        }
        return type.isArray() || Collection.class.isAssignableFrom(type)
                ? new Expected("an array", "must be an array")
                : new Expected("an object", "must be an object");
    }
}
