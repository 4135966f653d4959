package dev.warren.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the fields that a codec writes in a form which it does not read back. */
record RoundTripCheck(CheckedCodec codec, Class<?> event) {

    /** Returns them as {@code Class.property}. */
    List<String> lostFields(EventClass shape) {
        return shape.parts().stream()
                .filter(it -> !KotlinTypes.isValueClass(it))
                .flatMap(part -> lostFields(part).map(it -> part.getSimpleName() + "." + it.getName()))
                .toList();
    }

    private Stream<Field> lostFields(Class<?> part) {
        JsonFields written = codec.writtenFields(event, part);
        JsonFields read = codec.readFields(event, part);
        if (!written.isBean() || !read.isBean()) {
            return Stream.empty();
        }
        List<String> reported = codec.unwrittenFields(event, part);
        Map<String, String> targets = read.fieldsByName();
        return EventClass.fields(part)
                .filter(it -> !reported.contains(it.getName()) && isStored(it, targets))
                .filter(field -> hasWrongName(field, written, targets)
                        || isAlsoExpectedElsewhere(field, targets)
                        || hasUnreadableType(field, written, read));
    }

    /** Jackson 3 fails by default if a primitive parameter is missing, even if a setter then gets the value. */
    private boolean isAlsoExpectedElsewhere(Field field, Map<String, String> targets) {
        return !codec.isDefault()
                && codec.jacksonVersion(event) == 3
                && !KotlinTypes.isKotlin(field.getDeclaringClass())
                && field.getType() == boolean.class
                && field.getName().startsWith("is")
                && Collections.frequency(targets.values(), field.getName()) > 1;
    }

    /** Any other property is computed, so it need not be read. */
    private static boolean isStored(Field field, Map<String, String> targets) {
        return getter(field)
                        .filter(it -> it.isAnnotationPresent(JsonIgnore.class))
                        .isEmpty()
                && (targets.containsValue(field.getName())
                        || Stream.of(field.getDeclaringClass().getDeclaredConstructors())
                                .flatMap(it -> Stream.of(it.getParameters()))
                                .map(Parameter::getName)
                                .anyMatch(field.getName()::equals));
    }

    private static boolean hasWrongName(Field field, JsonFields written, Map<String, String> targets) {
        // In Java, a getter of another name may stand for the field.
        return written.nameOf(field.getName())
                .map(name -> !field.getName().equals(targets.get(name)))
                .orElse(KotlinTypes.isKotlin(field.getDeclaringClass()));
    }

    private boolean hasUnreadableType(Field field, JsonFields written, JsonFields read) {
        // The suffix of a getter depends only on the value class that it returns.
        boolean isDuration =
                getter(field).filter(it -> it.getName().endsWith("-UwyO8pc")).isPresent()
                        && field.getType() == long.class;
        return isDuration && !readsDurations(field.getDeclaringClass())
                || isUnreadable(field.getGenericType(), written, read);
    }

    private boolean isUnreadable(Type type, JsonFields written, JsonFields read) {
        return switch (type) {
            case ParameterizedType generic -> {
                Type[] arguments = generic.getActualTypeArguments();
                boolean hasValueKey = Map.class.isAssignableFrom((Class<?>) generic.getRawType())
                        && arguments[0] instanceof Class<?> key
                        && KotlinTypes.isValueClass(key);
                yield hasValueKey && !written.knowsKotlin()
                        || Stream.concat(Stream.of(generic.getRawType()), Stream.of(arguments))
                                .anyMatch(it -> isUnreadable(it, written, read));
            }
            case WildcardType wildcard -> isUnreadable(wildcard.getUpperBounds()[0], written, read);
            case Class<?> tuple
            when List.of("kotlin.Pair", "kotlin.Triple").contains(tuple.getName()) -> !read.knowsKotlin();
            case Class<?> own
            when own.getName().startsWith("kotlin.") ->
                !own.isEnum() && (!written.knowsKotlin() || KotlinTypes.isDuration(own) && !readsDurations(own));
            case Class<?> value
            when KotlinTypes.isValueClass(value) -> !written.knowsKotlin() && KotlinTypes.isAmbiguous(value);
            default -> false;
        };
    }

    private boolean readsDurations(Class<?> neighbour) {
        try {
            Class<?> duration = Class.forName("kotlin.time.Duration", false, neighbour.getClassLoader());
            return codec.read("0".getBytes(UTF_8), duration) != null;
        } catch (IOException | ClassNotFoundException unreadable) {
            return false;
        }
    }

    private static Optional<Method> getter(Field field) {
        return Stream.of(field.getDeclaringClass().getDeclaredMethods())
                .filter(it -> it.getParameterCount() == 0
                        && it.getName().matches("(?i)(get)?\\Q" + field.getName() + "\\E(-.+)?"))
                .findFirst();
    }
}
