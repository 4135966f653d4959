package dev.warren.micronaut;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.JsonFields;
import io.micronaut.context.ApplicationContext;
import io.micronaut.core.beans.BeanIntrospection;
import io.micronaut.core.beans.BeanIntrospector;
import io.micronaut.core.reflect.ClassUtils;
import io.micronaut.json.JsonMapper;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the event classes that Micronaut Serde writes without their data, or differently from Jackson. */
record SerdeCheck(JsonMapper serde, ApplicationContext beans) {
    static final String INCLUSION = "micronaut.serde.serialization.inclusion";

    private static final String SERIALIZER = "io.micronaut.serde.Serializer";
    private static final String CONFIG = "io.micronaut.serde.config.annotation.SerdeConfig";
    private static final ZonedDateTime TIME = ZonedDateTime.parse("2027-03-01T10:15:30.123+01:00[Europe/Paris]");

    /** Both mappers write these values, because Serde's result depends on its version and its settings. */
    private static final List<Object> SAMPLES = List.of(
            Duration.ofSeconds(90),
            Date.from(TIME.toInstant()),
            Timestamp.from(TIME.toInstant()),
            java.sql.Date.valueOf(TIME.toLocalDate()),
            TIME,
            TIME.toInstant(),
            TIME.toOffsetDateTime(),
            TIME.toLocalDateTime(),
            TIME.toLocalDate(),
            TIME.getMonth(),
            Year.from(TIME),
            new byte[] {1});

    /** Ignores that Serde also leaves out an empty string, because nearly every class would be reported. */
    List<String> disputedFields(Type event, boolean isPublished, CheckedCodec jackson) {
        List<String> names = new EventClass(event)
                .parts().stream()
                        .flatMap(part -> EventClass.fields(part)
                                .filter(it -> (isPublished && isOmittedIfEmpty(it))
                                        || isUnseen(part, it)
                                        || differs(it.getGenericType(), jackson))
                                .map(it ->
                                        part.equals(event) ? it.getName() : part.getSimpleName() + "." + it.getName()))
                        .toList();
        return names.isEmpty() ? List.of() : List.of("the fields %s of %s".formatted(names, event.getTypeName()));
    }

    private boolean isOmittedIfEmpty(Field field) {
        return canBeEmpty(field.getType())
                && beans.getProperty(INCLUSION, String.class, "NON_EMPTY").matches("(?i)non.empty");
    }

    static boolean canBeEmpty(Class<?> type) {
        return type.isArray() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    }

    private static boolean isUnseen(Class<?> owner, Field field) {
        return Modifier.isPublic(field.getModifiers())
                && BeanIntrospector.SHARED
                        .findIntrospection(owner)
                        .filter(it -> it.getProperty(field.getName()).isEmpty())
                        .isPresent();
    }

    private boolean differs(Type type, CheckedCodec jackson) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments()).anyMatch(it -> differs(it, jackson));
        }
        return SAMPLES.stream().anyMatch(it -> it.getClass().equals(type) && !isWrittenAlike(it, jackson));
    }

    private boolean isWrittenAlike(Object sample, CheckedCodec jackson) {
        try {
            return Arrays.equals(serde.writeValueAsBytes(sample), jackson.write(sample));
        } catch (IOException | RuntimeException onlyOneWritesIt) {
            return false;
        }
    }

    /** @throws IllegalArgumentException if Serde would leave out a field of the class */
    void requireContent(Class<?> event) {
        for (Class<?> part : new EventClass(event).parts()) {
            var introspection = BeanIntrospector.SHARED.findIntrospection(part).orElse(null);
            if (introspection != null && introspection.getBeanMethods().isEmpty() && !hasOwnSerializer(part)) {
                requireFields(event, introspection);
            }
        }
    }

    private static void requireFields(Class<?> event, BeanIntrospection<?> part) {
        var written = part.getBeanProperties().stream()
                .filter(it -> !it.isWriteOnly())
                .map(it -> new JsonFields.Property(it.getName(), it.getName(), List.of()))
                .toList();
        List<String> hidden = new JsonFields(part.getBeanType(), false, true, written).hiddenFields(Set.of());
        if (!hidden.isEmpty()) {
            throw new IllegalArgumentException("""
                    The event class %s would be sent %s, because Serde does not see the fields %s of %s. Add getters, \
                    @JsonIgnore or @Introspected(accessKind = FIELD), or set warren.json=default to use Warren's \
                    mapper""".formatted(
                            event.getName(),
                            written.isEmpty() ? "as {}" : "in part",
                            hidden,
                            part.getBeanType().getSimpleName()));
        }
    }

    boolean hasOwnSerializer(Class<?> event) {
        return BeanIntrospector.SHARED
                        .getIntrospection(event)
                        .stringValue(CONFIG, "serializerClass")
                        .isPresent()
                || ClassUtils.forName(SERIALIZER, beans.getClassLoader()).stream()
                        .flatMap(type -> beans.getBeanDefinitions(type).stream())
                        .flatMap(it -> it.getTypeArguments(SERIALIZER).stream())
                        .anyMatch(it ->
                                it.getType() != Object.class && it.getType().isAssignableFrom(event));
    }
}
