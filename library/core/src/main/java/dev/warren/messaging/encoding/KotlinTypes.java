package dev.warren.messaging.encoding;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Recognizes and creates Kotlin's types by reflection, because Kotlin is optional. */
@ApiStatus.Internal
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

    public static boolean isDuration(Class<?> type) {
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

    /** Returns the instance of a value class for a value that its own {@code init} block has accepted before. */
    public static Object box(Class<?> valueClass, @Nullable Object value) {
        Method box = Stream.of(valueClass.getDeclaredMethods())
                .filter(it -> it.getName().equals("box-impl"))
                .findFirst()
                .orElseThrow();
        try {
            box.setAccessible(true);
            return box.invoke(null, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Cannot create " + valueClass.getName(), e);
        }
    }

    /** Jackson writes the internal number of a {@code kotlin.time.Duration}, but cannot read it. */
    static Module durations() {
        return new SimpleModule("warren-durations").setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription type, JsonDeserializer<?> usual) {
                return isDuration(type.getBeanClass()) && usual instanceof BeanDeserializer
                        ? new DurationReader(type.getBeanClass())
                        : usual;
            }
        });
    }

    private static final class DurationReader extends JsonDeserializer<Object> {

        private final Class<?> type;

        DurationReader(Class<?> type) {
            this.type = type;
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return json.hasToken(JsonToken.VALUE_NUMBER_INT)
                    ? box(type, json.getLongValue())
                    : context.handleUnexpectedToken(type, json);
        }
    }
}
