package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Finds the fields of an event that hold a UUID, also within an id class, a collection or a nested object. */
public final class UuidFields {

    private final List<Type> typeArguments;

    private UuidFields(List<Type> typeArguments) {
        this.typeArguments = typeArguments;
    }

    /** @param declared the event's class, with its type arguments if it has any */
    public static List<String> of(Class<?> event, Type declared) {
        List<Type> arguments =
                declared instanceof ParameterizedType it ? List.of(it.getActualTypeArguments()) : List.of();
        var search = new UuidFields(arguments);
        return written(event)
                .filter(field -> search.holdsUuid(field.getGenericType(), new HashSet<>()))
                .map(Field::getName)
                .toList();
    }

    private static Stream<Field> written(Class<?> type) {
        return Subjects.fields(type).filter(it -> !Modifier.isTransient(it.getModifiers()));
    }

    private boolean holdsUuid(Type type, Set<Type> seen) {
        return type.equals(UUID.class)
                || (seen.add(type) && parts(type).stream().anyMatch(it -> holdsUuid(it, seen)));
    }

    private List<Type> parts(Type type) {
        var parts = new ArrayList<Type>();
        if (type instanceof ParameterizedType generic) {
            parts.add(generic.getRawType());
            parts.addAll(List.of(generic.getActualTypeArguments()));
        } else if (type instanceof GenericArrayType array) {
            parts.add(array.getGenericComponentType());
        } else if (type instanceof WildcardType wildcard) {
            parts.addAll(List.of(wildcard.getUpperBounds()));
        } else if (type instanceof TypeVariable<?>) {
            parts.addAll(typeArguments);
        } else if (type instanceof Class<?> array && array.isArray()) {
            parts.add(array.getComponentType());
        } else if (type instanceof Class<?> object && !Subjects.isOfJdk(object) && !object.isEnum()) {
            written(object).forEach(it -> parts.add(it.getGenericType()));
            if (object.isSealed()) {
                for (Class<?> subclass : object.getPermittedSubclasses()) {
                    parts.add(subclass);
                }
            }
        }
        return parts;
    }
}
