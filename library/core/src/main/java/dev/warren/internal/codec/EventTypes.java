package dev.warren.internal.codec;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the event classes that a handler's parameter stands for. */
public final class EventTypes {
    private EventTypes() {}

    /** Returns the events that a sealed type permits, if it is no event itself and permits nothing else. */
    public static List<Class<?>> of(Class<?> parameter, Predicate<Class<?>> isEvent) {
        List<Class<?>> leaves = leaves(parameter, isEvent).distinct().toList();
        return leaves.stream().allMatch(isEvent) ? leaves : List.of(parameter);
    }

    private static Stream<Class<?>> leaves(Class<?> type, Predicate<Class<?>> isEvent) {
        return isEvent.test(type) || !type.isSealed() || !Modifier.isAbstract(type.getModifiers())
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(it -> leaves(it, isEvent));
    }
}
