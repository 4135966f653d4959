package dev.warren.internal.codec;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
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
import org.jspecify.annotations.Nullable;

/** Refuses an event that contains an object which would be read as one of its superclasses. Thread-safe. */
public final class SubclassCheck {
    private final CheckedCodec codec;
    private final Class<?> event;
    private final List<Class<?>> extensible;
    private final Map<Class<?>, List<Field>> fields = new ConcurrentHashMap<>();
    private final Set<Set<Place>> accepted = ConcurrentHashMap.newKeySet();

    private record Place(@Nullable Field field, Class<?> subclass) {}

    public SubclassCheck(CheckedCodec codec, Class<?> event) {
        this.codec = codec;
        this.event = event;
        extensible = new EventClass(event)
                .parts().stream()
                        .filter(it -> it != event && !it.isEnum())
                        .filter(it -> (it.getModifiers() & (Modifier.FINAL | Modifier.ABSTRACT)) == 0)
                        .toList();
    }

    /** Reads the JSON back, because only the mapper knows whether it keeps a class, for example by a type id. */
    public void requireSameClasses(Object sent, byte[] json) {
        if (extensible.isEmpty()) {
            return;
        }
        Set<Place> places = subclasses(sent);
        if (places.isEmpty() || accepted.contains(places)) {
            return;
        }
        Set<Place> read;
        try {
            read = subclasses(codec.read(json, event));
        } catch (IOException onlyWritable) {
            read = places;
        }
        for (Place place : places) {
            if (!read.contains(place)) {
                throw new IllegalArgumentException(
                        """
                        %s contains a %s, which would be read as its superclass. Add @JsonTypeInfo and @JsonSubTypes \
                        to the superclass, or publish an instance of it""".formatted(event.getName(), place.subclass().getName()));
            }
        }
        accepted.add(places);
    }

    private Set<Place> subclasses(Object root) {
        var found = new HashSet<Place>();
        collect(null, root, found, Collections.newSetFromMap(new IdentityHashMap<>()));
        return found;
    }

    private void collect(@Nullable Field field, @Nullable Object value, Set<Place> found, Set<Object> visited) {
        switch (value) {
            case null -> {}
            case Collection<?> many -> many.forEach(it -> collect(field, it, found, visited));
            case Map<?, ?> map -> collect(field, map.values(), found, visited);
            case Object[] array -> collect(field, Arrays.asList(array), found, visited);
            case Optional<?> optional -> collect(field, optional.orElse(null), found, visited);
            default -> {
                Class<?> type = value.getClass();
                if (!type.isAnonymousClass()
                        && extensible.stream().anyMatch(it -> it != type && it.isInstance(value))) {
                    found.add(new Place(field, type));
                }
                if (visited.add(value)) {
                    fields.computeIfAbsent(type, this::writtenFields)
                            .forEach(it -> collect(it, EventClass.valueOf(it, value), found, visited));
                }
            }
        }
    }

    /** Another field may be a lazy collection, which must not be loaded. */
    private List<Field> writtenFields(Class<?> type) {
        JsonFields written = codec.writtenFields(event, type);
        return EventClass.fields(type).filter(written::converts).toList();
    }
}
