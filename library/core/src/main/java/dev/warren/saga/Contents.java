package dev.warren.saga;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares values by their fields, because an application's data and requests need not have {@code equals}. */
final class Contents {

    /** The objects whose comparison has begun, so that a cycle of references ends. */
    private final Map<Object, Object> visited = new IdentityHashMap<>();

    private Contents() {}

    /** Returns false also if a field cannot be read. */
    static boolean areSame(@Nullable Object one, @Nullable Object other) {
        return Objects.equals(one, other) || new Contents().same(one, other);
    }

    /** Returns whether all fields that were not null have kept their values. */
    static boolean onlyFillsNulls(Object before, Object after) {
        return allFields(before, after, (earlier, later) -> earlier == null || areSame(earlier, later));
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean same(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) {
            return one == other;
        }
        if (Objects.deepEquals(one, other) || visited.put(one, other) == other) {
            return true;
        }
        List<?> ones = elements(one);
        List<?> others = elements(other);
        if (ones == null || others == null) {
            return allFields(one, other, this::same);
        }
        return ones.size() == others.size()
                && IntStream.range(0, ones.size()).allMatch(i -> same(ones.get(i), others.get(i)));
    }

    /** Returns what a container of the JDK holds, whose fields cannot be read, or null for any other value. */
    private static @Nullable List<?> elements(Object value) {
        return switch (value) {
            case Collection<?> it -> new ArrayList<>(it);
            case Map<?, ?> it -> List.of(it.keySet(), it.values());
            case Optional<?> it -> it.stream().toList();
            default ->
                value.getClass().isArray()
                        ? IntStream.range(0, Array.getLength(value))
                                .mapToObj(i -> Array.get(value, i))
                                .toList()
                        : null;
        };
    }

    private static boolean allFields(Object one, Object other, BiPredicate<@Nullable Object, @Nullable Object> holds) {
        if (one.getClass() != other.getClass()) {
            return false;
        }
        try {
            for (Class<?> type = one.getClass(); type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())
                            && !(field.trySetAccessible() && holds.test(field.get(one), field.get(other)))) {
                        return false;
                    }
                }
            }
            return true;
        } catch (IllegalAccessException cannotCompare) {
            return false;
        }
    }
}
