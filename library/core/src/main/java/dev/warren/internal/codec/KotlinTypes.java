package dev.warren.internal.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Parameter;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Recognizes Kotlin's types by reflection, because Kotlin is optional. */
public final class KotlinTypes {

    private KotlinTypes() {}

    static boolean isKotlin(Class<?> type) {
        return hasAnnotation(type, "kotlin.Metadata");
    }

    public static boolean isValueClass(Class<?> type) {
        return hasAnnotation(type, "kotlin.jvm.JvmInline");
    }

    /** Returns whether an object with a value class's one property could also be the value itself. */
    public static boolean isAmbiguous(Class<?> valueClass) {
        return EventClass.fields(valueClass)
                .anyMatch(value -> Map.class.isAssignableFrom(value.getType())
                        || value.getType() == Object.class
                        || value.getType().getName().contains("jackson.databind")
                        || (!value.getType().getName().startsWith("java.")
                                && EventClass.fields(value.getType())
                                        .anyMatch(it -> it.getName().equalsIgnoreCase(value.getName()))));
    }

    /** Returns the names that {@code @JsonProperty} gives to parameters which a codec writes under their Kotlin names. */
    public static Set<String> unwrittenNames(CheckedCodec codec, Class<?> event) {
        var names = new TreeSet<String>();
        for (Class<?> part : new EventClass(event).parts()) {
            if (isKotlin(part)) {
                var written = codec.writtenFields(event, part).properties();
                EventClass.elements(part)
                        .filter(Parameter.class::isInstance)
                        .flatMap(it -> Stream.ofNullable(it.getAnnotation(JsonProperty.class)))
                        .map(JsonProperty::value)
                        .filter(name ->
                                written.stream().noneMatch(it -> it.name().equals(name)))
                        .forEach(names::add);
            }
        }
        return names;
    }

    static boolean isDuration(Class<?> type) {
        return type.getName().equals("kotlin.time.Duration");
    }

    /** Returns whether the class is an {@code object}, which has one instance. */
    public static boolean isObject(Class<?> type) {
        return isKotlin(type)
                && Stream.of(type.getDeclaredFields())
                        .anyMatch(it ->
                                it.getName().equals("INSTANCE") && it.getType().equals(type));
    }

    private static boolean hasAnnotation(Class<?> type, String name) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(it -> it.annotationType().getName().equals(name));
    }
}
