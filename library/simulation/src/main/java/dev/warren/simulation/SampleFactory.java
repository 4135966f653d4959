package dev.warren.simulation;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes up replies and results for a saga instance. A component that the saga's data also has gets the same value. */
final class SampleFactory {

    /** Between them, these texts are accepted by the parsers of numbers, ids, times and amounts. */
    private static final List<String> TEXTS = List.of(
            "1",
            "00000000-0000-4000-8000-000000000001",
            "2030-01-01T00:00:00Z",
            "2030-01-01T00:00:00",
            "2030-01-01",
            "12:00",
            "PT1M",
            "P1D",
            "EUR 1.00",
            "EUR",
            "UTC");

    private static final int NOWHERE = -1;

    private final Object data;
    private final String key;
    private final Set<Class<?>> enclosing = new HashSet<>();

    SampleFactory(Object data, String key) {
        this.data = data;
        this.key = key;
    }

    Optional<Object> result(Class<?> type) {
        return value(type, "result");
    }

    /** Returns events with the key in each component that can hold it, because any of them may be the subject. */
    Stream<Object> events(Class<?> type) {
        return type.isRecord()
                ? IntStream.range(0, type.getRecordComponents().length).boxed().flatMap(index -> record(type, index))
                : Stream.empty();
    }

    private Stream<Object> keys(Class<?> type) {
        if (type.isInstance(key)) {
            return Stream.of(key);
        }
        return Stream.concat(parsed(type, key), events(type));
    }

    private Stream<Object> record(Class<?> type, int keyIndex) {
        if (!enclosing.add(type)) {
            return Stream.empty();
        }
        try {
            RecordComponent[] components = type.getRecordComponents();
            var values = new Object[components.length];
            for (int index = 0; index < values.length; index++) {
                RecordComponent component = components[index];
                Optional<Object> value =
                        fromData(component).or(() -> value(component.getGenericType(), component.getName()));
                if (value.isEmpty() && index != keyIndex) {
                    return Stream.empty();
                }
                values[index] = value.orElse(key);
            }
            if (keyIndex == NOWHERE) {
                return Values.newRecord(type, values).stream();
            }
            return keys(components[keyIndex].getType()).toList().stream().flatMap(candidate -> {
                values[keyIndex] = candidate;
                return Values.newRecord(type, values).stream();
            });
        } finally {
            enclosing.remove(type);
        }
    }

    private Optional<Object> fromData(RecordComponent wanted) {
        return Stream.ofNullable(data.getClass().getRecordComponents())
                .flatMap(Stream::of)
                .filter(it -> it.getName().equals(wanted.getName())
                        && it.getGenericType().equals(wanted.getGenericType()))
                .findFirst()
                .flatMap(it -> Values.component(data, it));
    }

    private Optional<Object> value(Type type, String name) {
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            Optional<Object> element = value(generic.getActualTypeArguments()[0], name);
            return Stream.of(
                            element.stream().toList(),
                            Set.copyOf(element.stream().toList()),
                            Map.of(),
                            element)
                    .filter(raw::isInstance)
                    .findFirst()
                    .map(Object.class::cast);
        }
        if (!(type instanceof Class<?> plain)) {
            return Optional.empty();
        }
        if (plain.isInstance(name)) {
            return Optional.of(name);
        }
        if (plain.isEnum()) {
            return Stream.of(plain.getEnumConstants()).findFirst().map(Object.class::cast);
        }
        if (plain == boolean.class || plain == Boolean.class) {
            return Optional.of(true);
        }
        if (plain.isSealed() && plain.isInterface()) {
            return Stream.of(plain.getPermittedSubclasses())
                    .flatMap(it -> value(it, name).stream())
                    .findFirst();
        }
        return (plain.isRecord() ? record(plain, NOWHERE).findFirst() : Optional.empty())
                .or(() -> TEXTS.stream().flatMap(text -> parsed(plain, text)).findFirst());
    }

    private static Stream<Object> parsed(Class<?> type, String text) {
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        return Values.parsers(boxed)
                .flatMap(parser -> Values.parse(parser, text).stream())
                .filter(boxed::isInstance);
    }
}
