package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The classes in which a service wraps ids, such as {@code record CustomerId(long value)}. Such a subject is stored as
 * the hash of its {@code toString()}, so an erasure must look for that hash too.
 */
public record IdClasses(Set<Class<?>> types) {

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
        for (Class<?> type : types) {
            Object id = convert(value.toString(), type);
            if (id != null) {
                ids.add(Subjects.id(id));
            }
        }
        return ids;
    }

    /** Returns null if the text is no value of the type. */
    private static @Nullable Object convert(String text, Class<?> type) {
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
