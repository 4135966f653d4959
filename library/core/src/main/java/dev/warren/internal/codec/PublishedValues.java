package dev.warren.internal.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.sql.Timestamp;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses an event with a value that would be read as another. Most classes have no field that can hold one, and cost
 * nothing. The JSON of the others is read back once for each combination of such values. Thread-safe.
 */
public final class PublishedValues {
    private final CheckedCodec codec;
    private final Class<?> event;
    private final List<Class<?>> extensible;
    private final Set<Field> untyped;
    private final Set<Field> times;
    private final Map<Class<?>, List<Field>> fields = new ConcurrentHashMap<>();
    private final Set<Set<Place>> accepted = ConcurrentHashMap.newKeySet();

    private enum Risk {
        SUBCLASS("""
                which would be read as its superclass. Add @JsonTypeInfo and @JsonSubTypes to the superclass, or publish \
                an instance of it"""),
        UNTYPED("""
                which would be read as a String, a number, a List or a Map, because its field declares no type for it. \
                Declare the type, or publish one of those"""),
        ZONE("""
                which would lose its zone. Declare it as OffsetDateTime, or add \
                @JsonFormat(with = WRITE_DATES_WITH_ZONE_ID)"""),
        NANOSECONDS("which would be cut to milliseconds. Declare it as Instant");

        private final String reason;

        Risk(String reason) {
            this.reason = reason;
        }
    }

    private record Place(Field field, Class<?> type, Risk risk) {}

    /**
     * @param isConsumed whether the service reads this class too. If not, only a subclass is refused, because a consumer's
     *     own class may expect a UUID as text, or a time without its zone
     */
    public PublishedValues(CheckedCodec codec, Class<?> event, boolean isConsumed) {
        this.codec = codec;
        this.event = event;
        List<Class<?>> parts = new EventClass(event).parts();
        extensible = parts.stream()
                .filter(it -> it != event && !it.isEnum())
                .filter(it -> (it.getModifiers() & (Modifier.FINAL | Modifier.ABSTRACT)) == 0)
                .toList();
        List<Field> readBack =
                isConsumed ? parts.stream().flatMap(EventClass::fields).toList() : List.of();
        untyped = readBack.stream()
                .filter(it -> mentions(it.getGenericType(), PublishedValues::isUntyped))
                .collect(Collectors.toSet());
        // A mapper or a @JsonFormat of the application decides how much of a time is kept.
        boolean isWarrensMapper = codec.isDefault() && !codec.usesFramework(event, /* isPlain= */ false);
        times = readBack.stream()
                .filter(it -> mentions(it.getGenericType(), PublishedValues::isTime))
                .filter(it -> isWarrensMapper && !hasFormat(it))
                .collect(Collectors.toSet());
    }

    private static boolean mentions(Type type, Predicate<Class<?>> isWanted) {
        return switch (type) {
            case ParameterizedType generic ->
                Stream.of(generic.getActualTypeArguments()).anyMatch(it -> mentions(it, isWanted));
            case GenericArrayType array -> mentions(array.getGenericComponentType(), isWanted);
            case WildcardType wildcard -> mentions(wildcard.getUpperBounds()[0], isWanted);
            case Class<?> plain -> plain.isArray() ? mentions(plain.componentType(), isWanted) : isWanted.test(plain);
            default -> false;
        };
    }

    /** A collection or a map gets here only as a raw type. */
    private static boolean isUntyped(Class<?> type) {
        return type == Object.class || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    }

    private static boolean isTime(Class<?> type) {
        return type == ZonedDateTime.class || type == Timestamp.class;
    }

    private static boolean hasFormat(Field field) {
        return EventClass.elements(field.getDeclaringClass())
                .anyMatch(it -> it.isAnnotationPresent(JsonFormat.class)
                        && it instanceof Member member
                        && EventClass.isAccessor(member, field.getName()));
    }

    /** Reads the JSON back, because only the mapper knows whether it keeps a value, for example by a type id. */
    public void requireSameValues(Object sent, byte[] json) {
        if (extensible.isEmpty() && untyped.isEmpty() && times.isEmpty()) {
            return;
        }
        Set<Place> places = placesAtRisk(sent);
        if (places.isEmpty() || accepted.contains(places)) {
            return;
        }
        Set<Place> read;
        try {
            read = placesAtRisk(codec.read(json, event));
        } catch (IOException onlyWritable) {
            read = places;
        }
        for (Place place : places) {
            if (!read.contains(place)) {
                throw new IllegalArgumentException("The field %s of %s contains a %s, %s"
                        .formatted(
                                place.field().getName(),
                                place.field().getDeclaringClass().getName(),
                                place.type().getTypeName(),
                                place.risk().reason));
            }
        }
        accepted.add(places);
    }

    private Set<Place> placesAtRisk(Object root) {
        var found = new HashSet<Place>();
        collect(null, root, found, Collections.newSetFromMap(new IdentityHashMap<>()));
        return found;
    }

    private void collect(@Nullable Field field, @Nullable Object value, Set<Place> found, Set<Object> visited) {
        switch (value) {
            case null -> {}
            case Collection<?> many -> many.forEach(it -> collect(field, it, found, visited));
            case Map<?, ?> map -> {
                collect(field, map.keySet(), found, visited);
                collect(field, map.values(), found, visited);
            }
            case Object[] array -> collect(field, Arrays.asList(array), found, visited);
            case Optional<?> optional -> collect(field, optional.orElse(null), found, visited);
            default -> {
                Risk risk = field == null ? null : risk(field, value);
                if (field != null && risk != null) {
                    found.add(new Place(field, value.getClass(), risk));
                }
                if (visited.add(value)) {
                    fields.computeIfAbsent(value.getClass(), this::writtenFields)
                            .forEach(it -> collect(it, EventClass.valueOf(it, value), found, visited));
                }
            }
        }
    }

    private @Nullable Risk risk(Field field, Object value) {
        Class<?> type = value.getClass();
        if (!type.isAnonymousClass() && extensible.stream().anyMatch(it -> it != type && it.isInstance(value))) {
            return Risk.SUBCLASS;
        }
        if (times.contains(field)) {
            if (value instanceof ZonedDateTime time && !(time.getZone().normalized() instanceof ZoneOffset)) {
                return Risk.ZONE;
            }
            if (value instanceof Timestamp time && time.getNanos() % 1_000_000 != 0) {
                return Risk.NANOSECONDS;
            }
        }
        return untyped.contains(field) && !isJson(value) ? Risk.UNTYPED : null;
    }

    /** A number keeps its value, although a small {@code Long} becomes an {@code Integer}. NaN becomes a string. */
    private static boolean isJson(Object value) {
        return switch (value) {
            case Double number -> Double.isFinite(number);
            case Float number -> Float.isFinite(number);
            default ->
                value instanceof Number
                        || value instanceof CharSequence
                        || value instanceof Boolean
                        || value.getClass().getName().contains(".jackson.databind.node.");
        };
    }

    /** Another field may be a lazy collection, which must not be loaded. */
    private List<Field> writtenFields(Class<?> type) {
        if (EventClass.fields(type).findAny().isEmpty()) {
            return List.of();
        }
        JsonFields written = codec.writtenFields(event, type);
        return EventClass.fields(type).filter(written::converts).toList();
    }
}
