package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import dev.warren.saga.SagaModel;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key of a saga for made-up data. A function cannot be inspected, so this is how Warren learns which fields the key
 * is made of, and which form it has.
 *
 * @param ids the made-up ids that occur in the key, by the name of their field
 */
record SampleKey(Object key, Map<String, String> ids) {

    private static final Set<Class<?>> STRICT_TYPES =
            Set.of(UUID.class, long.class, Long.class, int.class, Integer.class);

    private static final Map<Class<?>, Object> FILLERS = Map.of(
            boolean.class,
            false,
            short.class,
            (short) 1,
            double.class,
            1.0,
            float.class,
            1.0f,
            BigDecimal.class,
            BigDecimal.ONE,
            Instant.class,
            Instant.EPOCH,
            List.class,
            List.of(),
            Set.class,
            Set.of(),
            Map.class,
            Map.of());

    /** Returns empty if the data is no record, refuses the made-up values, or has its key in a nested object. */
    static <T> Optional<SampleKey> of(SagaModel<T> saga) {
        if (!saga.type().isRecord()) {
            return Optional.empty();
        }
        RecordComponent[] components = saga.type().getRecordComponents();
        var types = new Class<?>[components.length];
        @Nullable Object[] values = new Object[components.length];
        var ids = new HashMap<String, String>();
        for (int i = 0; i < components.length; i++) {
            Class<?> type = components[i].getType();
            types[i] = type;
            if (IdClasses.isId(type)) {
                String id = IdClasses.plain(type) == UUID.class ? new UUID(-1, i).toString() : String.valueOf(7001 + i);
                ids.put(components[i].getName(), id);
                values[i] = IdClasses.convert(id, type);
            } else {
                values[i] = FILLERS.get(type);
            }
        }
        try {
            var constructor = saga.type().getDeclaredConstructor(types);
            constructor.setAccessible(true);
            Object key = saga.key().apply(constructor.newInstance(values));
            String text = String.valueOf(key);
            ids.values().removeIf(it -> !text.contains(it));
            return ids.isEmpty() ? Optional.empty() : Optional.of(new SampleKey(key, ids));
        } catch (ReflectiveOperationException | RuntimeException refusesTheSample) {
            return Optional.empty();
        }
    }

    /** Returns the field of the data from which the key is made, unless there are several. */
    Optional<String> field() {
        return ids.size() == 1 ? ids.keySet().stream().findFirst() : Optional.empty();
    }

    /** Returns false if the key is a UUID or a number, and none of its type has this text. */
    boolean allows(String text) {
        return !STRICT_TYPES.contains(key.getClass())
                || Optional.ofNullable(IdClasses.convert(text, key.getClass()))
                        .filter(it -> it.toString().equals(text))
                        .isPresent();
    }

    /** Returns whether the subject is only one part of the key, or has another text even if both have the same id. */
    boolean differsFrom(Subjects.Property subject) {
        return (ids.size() > 1 && ids.containsKey(subject.name())) || hasOtherText(subject.type());
    }

    private boolean hasOtherText(Class<?> subjectType) {
        if (subjectType.isInstance(key)) {
            return false;
        }
        String text = key.toString();
        if (STRICT_TYPES.contains(subjectType)) {
            return !ids.containsValue(text) && IdClasses.convert(text, subjectType) == null;
        }
        Object subject = ids.size() == 1 && IdClasses.isId(subjectType)
                ? IdClasses.convert(ids.values().iterator().next(), subjectType)
                : null;
        return subject != null && !text.equals(subject.toString()) && (showsClass(subject) || showsClass(key));
    }

    /** An id class with its own {@code toString()} may well match a string that holds this text. */
    private static boolean showsClass(Object id) {
        return Subjects.wrapped(id.getClass()).isPresent()
                && Stream.of("[", "(", "@")
                        .anyMatch(it -> id.toString().contains(id.getClass().getSimpleName() + it));
    }
}
