package dev.warren.internal.runtime;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a service has declared on its builder, as classes. A {@link Hosting} gives them their names.
 *
 * @param erasing the event that erases its subject's personal data
 * @param aboutErased the classes that are listed after it
 * @param requests the names of the requests that have a handler
 */
public record DeclaredEvents(
        String service,
        Set<Class<?>> published,
        Set<Class<?>> consumed,
        @Nullable Class<?> erasing,
        List<Class<?>> aboutErased,
        Set<String> requests,
        boolean catchesUp) {}
