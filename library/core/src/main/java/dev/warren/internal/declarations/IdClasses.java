package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The classes in which a service wraps ids, such as {@code record CustomerId(long value)}. Such a subject is stored as
 * the hash of its {@code toString()}, so an erasure must look for that hash too.
 */
public record IdClasses(Set<Class<?>> types) {

    private static final Set<Class<?>> PLAIN_IDS =
            Set.of(String.class, UUID.class, long.class, Long.class, int.class, Integer.class, BigInteger.class);

    /** Classes with one field can refer to each other. */
    private static final int DEEPEST_NESTING = 5;

    /** Finds them among the fields of events and of sagas' data, at any depth. */
    public static IdClasses in(Collection<Class<?>> holders) {
        var types = new HashSet<Class<?>>();
        holders.forEach(it -> addFields(it, types));
        types.removeIf(it -> Subjects.wrapped(it).isEmpty());
        return new IdClasses(types);
    }

    private static void addFields(Class<?> holder, Set<Class<?>> types) {
        Subjects.fields(holder).forEach(field -> {
            if (!Subjects.isOfJdk(field.getType()) && types.add(field.getType())) {
                addFields(field.getType(), types);
            }
        });
    }

    /** Returns the subject ids of a value in each class that accepts it. */
    Set<UUID> idsOf(Object value) {
        var ids = new HashSet<UUID>();
        wrappersOf(value).forEach(it -> ids.add(Subjects.id(it)));
        return ids;
    }

    /** Returns a value in each class that accepts it. */
    List<Object> wrappersOf(Object value) {
        var wrappers = new ArrayList<Object>();
        for (Class<?> type : types) {
            Object id = isId(type) ? convert(value.toString(), type) : null;
            if (id != null) {
                wrappers.add(id);
            }
        }
        return wrappers;
    }

    /** Returns whether the type is a text, a UUID, a whole number, or an id class around one. */
    static boolean isId(Class<?> type) {
        return PLAIN_IDS.contains(plain(type));
    }

    /** Returns the type of the value in an id class, or else the type itself. */
    static Class<?> plain(Class<?> type) {
        Class<?> inner = type;
        for (int depth = 0; depth < DEEPEST_NESTING; depth++) {
            inner = Subjects.wrapped(inner).orElse(inner);
        }
        return inner;
    }

    /** Returns null if the text is no value of the type. */
    static @Nullable Object convert(String text, Class<?> type) {
        try {
            return switch (type.getName()) {
                case "java.lang.String" -> text;
                case "java.util.UUID" -> UUID.fromString(text);
                case "long", "java.lang.Long" -> Long.valueOf(text);
                case "int", "java.lang.Integer" -> Integer.valueOf(text);
                case "java.math.BigInteger" -> new BigInteger(text);
                default -> wrap(text, type);
            };
        } catch (ReflectiveOperationException | RuntimeException notOfThisType) {
            return null;
        }
    }

    private static @Nullable Object wrap(String text, Class<?> type) throws ReflectiveOperationException {
        Class<?> inner = Subjects.wrapped(type).orElseThrow();
        Object value = convert(text, inner);
        var constructor = type.getDeclaredConstructor(inner);
        constructor.setAccessible(true);
        return value == null ? null : constructor.newInstance(value);
    }
}
