package dev.warren.internal.saga;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares values by their fields, because a request may have no {@code equals}, or one that compares only an id. */
final class Contents {

    /** The objects that are being compared, so that a cycle of references ends. */
    private final Set<Object> open = Collections.newSetFromMap(new IdentityHashMap<>());

    private Contents() {}

    /** A value whose fields cannot be read, such as one of the JDK, is compared with {@code equals}. */
    static boolean areSame(@Nullable Object one, @Nullable Object other) {
        return new Contents().same(one, other);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean same(@Nullable Object one, @Nullable Object other) {
        if (one == other || one == null || other == null) {
            return one == other;
        }
        if (!open.add(one)) {
            return true;
        }
        try {
            List<?> ones = parts(one);
            List<?> others = parts(other);
            if (ones == null || others == null) {
                return one.equals(other);
            }
            boolean areContainers = isContainer(one) && isContainer(other);
            if (ones.size() != others.size() || (!areContainers && one.getClass() != other.getClass())) {
                return false;
            }
            return one instanceof Set || one instanceof Map
                    ? sameInAnyOrder(ones, others)
                    : IntStream.range(0, ones.size()).allMatch(i -> same(ones.get(i), others.get(i)));
        } finally {
            open.remove(one);
        }
    }

    private boolean sameInAnyOrder(List<?> ones, List<?> others) {
        var unmatched = new LinkedList<>(others);
        for (Object one : ones) {
            for (var candidates = unmatched.iterator(); candidates.hasNext(); ) {
                if (same(one, candidates.next())) {
                    candidates.remove();
                    break;
                }
            }
        }
        return unmatched.isEmpty();
    }

    private static boolean isContainer(Object value) {
        return value instanceof Collection || value instanceof Map;
    }

    /** Returns the elements or the fields of a value, or null if they cannot be read. */
    private static @Nullable List<?> parts(Object value) {
        return switch (value) {
            case Collection<?> it -> new ArrayList<>(it);
            case Map<?, ?> it ->
                it.entrySet().stream()
                        .map(entry -> Arrays.asList(entry.getKey(), entry.getValue()))
                        .toList();
            case Optional<?> it -> it.stream().toList();
            default ->
                value.getClass().isArray()
                        ? IntStream.range(0, Array.getLength(value))
                                .mapToObj(i -> Array.get(value, i))
                                .toList()
                        : fields(value.getClass(), value);
        };
    }

    /** Returns the values of the fields that a class declares or inherits, or null if they cannot be read. */
    static @Nullable List<?> fields(Class<?> of, Object value) {
        // An application may open the JDK to reflection, but its fields include caches.
        if (of.getName().startsWith("java.")) {
            return null;
        }
        var values = new ArrayList<@Nullable Object>();
        try {
            for (Class<?> type = of; type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        field.trySetAccessible();
                        values.add(field.get(value));
                    }
                }
            }
            return values;
        } catch (IllegalAccessException notOpenToWarren) {
            return null;
        }
    }
}
