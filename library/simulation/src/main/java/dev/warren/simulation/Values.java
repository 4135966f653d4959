package dev.warren.simulation;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and creates the user's values by reflection. An empty result means that the caller must try another way. */
final class Values {

    private static final Set<String> FACTORIES =
            Set.of("parse", "fromString", "of", "valueOf", "create", "getInstance");

    interface Reflective {
        @Nullable
        Object call() throws ReflectiveOperationException;
    }

    private Values() {}

    static Optional<Object> attempt(Reflective call) {
        try {
            return Optional.ofNullable(call.call());
        } catch (ReflectiveOperationException | IllegalArgumentException unsuitable) {
            return Optional.empty();
        }
    }

    /** Returns the components of a record by name and in order, with null for one that cannot be read. */
    static Map<String, @Nullable Object> components(@Nullable Object record) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        if (record instanceof Record) {
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                values.put(component.getName(), component(record, component).orElse(null));
            }
        }
        return values;
    }

    static Optional<Object> component(Object record, RecordComponent component) {
        Method accessor = component.getAccessor();
        accessor.trySetAccessible();
        return attempt(() -> accessor.invoke(record));
    }

    static Optional<Object> newRecord(Class<?> type, Object[] components) {
        return attempt(() -> {
            var constructor = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.trySetAccessible();
            return constructor.newInstance(components);
        });
    }

    /** Returns the public factory methods and constructors that create a value of this class from a text. */
    static Stream<Executable> parsers(Class<?> type) {
        Stream<Method> factories = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .filter(it -> Modifier.isStatic(it.getModifiers()) && FACTORIES.contains(it.getName()))
                .sorted(Comparator.comparing(Method::getName));
        return Stream.<Executable>concat(factories, Stream.of(type.getConstructors()))
                .filter(it -> Modifier.isPublic(it.getModifiers())
                        && it.getParameterCount() == 1
                        && CharSequence.class.isAssignableFrom(it.getParameterTypes()[0]));
    }

    static Optional<Object> parse(Executable parser, String text) {
        parser.trySetAccessible();
        return attempt(() -> parser instanceof Method method
                ? method.invoke(null, text)
                : ((Constructor<?>) parser).newInstance(text));
    }
}
