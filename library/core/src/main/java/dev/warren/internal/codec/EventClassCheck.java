package dev.warren.internal.codec;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Refuses the event classes whose values would not arrive as they were sent. */
public final class EventClassCheck {
    /** The annotations by which other JSON libraries rename properties, and the attribute that does it. */
    private static final Map<String, String> RENAMING = Map.of(
            "com.google.gson.annotations.SerializedName", "value",
            "com.squareup.moshi.Json", "name",
            "io.micronaut.serde.annotation.Serdeable", "naming",
            "io.micronaut.serde.annotation.Serdeable$Deserializable", "naming",
            "jakarta.json.bind.annotation.JsonbProperty", "value",
            "kotlinx.serialization.SerialName", "value");

    private static final String OTHER_MAPPER =
            "Or set a mapper that does, with a starter's warren.json=application or the builder's json(…) or codec(…)";

    private static final String CREATE = """
            Make it a record, or give it a constructor without parameters or with @JsonCreator. With Lombok, add \
            @Jacksonized @Builder; with Kotlin, add jackson-module-kotlin. An interface needs \
            @JsonTypeInfo""";

    private static final String SHOW = "Add getters or @JsonProperty";

    private EventClassCheck() {}

    /**
     * @param type the event class with its type arguments
     * @throws IllegalArgumentException if the codec would misread the event
     */
    public static void consumed(CheckedCodec codec, Class<?> event, Type type) {
        var shape = new EventClass(
                type, it -> codec.readFields(event, it.getDeclaringClass()).converts(it));
        ignoredAnnotations(codec, event, type).findFirst().ifPresent(it -> refuse(event, "read", it));
        codec.cannotCreate(event, event).ifPresent(reason -> refuse(event, "read", reason + ". " + CREATE));
        if (isEveryField(event, codec.unreadFields(event, event))) {
            refuse(event, "read", "Jackson sees none of its fields. " + SHOW);
        }
        for (Class<?> part : shape.parts()) {
            requireNoneHidden(event, "read", part, codec.unreadFields(event, part));
            if (EventClass.whyConstantIsNoEvent(part).isEmpty()) {
                codec.cannotCreate(event, part)
                        .ifPresent(it -> refuse(
                                event, "read", "it contains a %s: %s. %s".formatted(part.getName(), it, CREATE)));
            }
        }
    }

    /** @throws IllegalArgumentException if the event would be sent without a part of its content */
    public static void requireContent(CheckedCodec codec, Class<?> event) {
        if (isEveryField(event, codec.unwrittenFields(event, event))) {
            throw new IllegalArgumentException(
                    "The event class %s would be sent as {}, because Jackson sees none of its fields. %s"
                            .formatted(event.getName(), SHOW));
        }
        var shape = new EventClass(
                event, it -> codec.writtenFields(event, it.getDeclaringClass()).converts(it));
        for (Class<?> part : shape.parts()) {
            requireNoneHidden(event, "sent", part, codec.unwrittenFields(event, part));
        }
    }

    private static boolean isEveryField(Class<?> event, List<String> fields) {
        return !fields.isEmpty() && fields.size() == EventClass.fields(event).count();
    }

    private static void requireNoneHidden(Class<?> event, String verb, Class<?> part, List<String> hidden) {
        if (!hidden.isEmpty()) {
            refuse(
                    event,
                    verb,
                    "Jackson does not see the fields %s of %s. %s, or mark them with @JsonIgnore"
                            .formatted(hidden, part.getSimpleName(), SHOW));
        }
    }

    /** @throws IllegalArgumentException if the event would be sent with other names than its annotations give it */
    public static void published(CheckedCodec codec, Class<?> event) {
        ignoredAnnotations(codec, event, event).findFirst().ifPresent(it -> refuse(event, "sent", it));
    }

    /** @throws IllegalArgumentException if the event would not be read as it is written */
    public static void publishedAndConsumed(CheckedCodec codec, Class<?> event, Type type) {
        List<String> lost = new RoundTripCheck(codec, event).lostFields(new EventClass(type));
        if (!lost.isEmpty()) {
            refuse(
                    event,
                    "read as it is written",
                    "%s would get wrong values. Change these properties, or %s"
                            .formatted(
                                    lost,
                                    codec.isDefault()
                                            ? "use your own mapper with a starter's warren.json=application, which changes the JSON. Kotlin needs jackson-module-kotlin, and java.time.Duration in place of its own"
                                            : "configure the mapper for them"));
        }
    }

    private static Stream<String> ignoredAnnotations(CheckedCodec codec, Class<?> event, Type type) {
        var shape = new EventClass(type);
        int version = codec.jacksonVersion(event);
        int other = version == 2 ? 3 : 2;
        List<String> ignored = shape.annotationsOnlyFor(other);
        if (!ignored.isEmpty()) {
            return Stream.of(
                    "Jackson %1$s does not understand %2$s of Jackson %3$s. Use the annotations of Jackson %1$s. %4$s"
                            .formatted(version, ignored, other, OTHER_MAPPER));
        }
        return shape.parts().stream()
                .flatMap(EventClassCheck::renamings)
                .map(it ->
                        "Jackson does not understand %s. Add @JsonProperty or @JsonNaming with the names that its messages have. %s"
                                .formatted(it, OTHER_MAPPER));
    }

    private static Stream<String> renamings(Class<?> part) {
        boolean hasJackson = EventClass.elements(part)
                .flatMap(it -> Stream.of(it.getDeclaredAnnotations()))
                .map(it -> it.annotationType().getSimpleName())
                .anyMatch(List.of("JsonProperty", "JsonAlias", "JsonNaming")::contains);
        return EventClass.elements(part)
                .filter(element -> !hasJackson)
                .flatMap(element -> Stream.of(element.getDeclaredAnnotations()).filter(it -> renames(it, element)))
                .map(it -> "@%s in %s".formatted(it.annotationType().getSimpleName(), part.getSimpleName()));
    }

    private static boolean renames(Annotation annotation, AnnotatedElement element) {
        String name = RENAMING.get(annotation.annotationType().getName());
        if (name == null) {
            return false;
        }
        try {
            var attribute = annotation.annotationType().getMethod(name);
            Object value = attribute.invoke(annotation);
            // On a class, a text names the type and not a property.
            return !Objects.equals(value, attribute.getDefaultValue())
                    && (element instanceof Member member
                            ? !member.getName().matches("(?i)(get|set|is)?\\Q" + value + "\\E(\\$annotations)?")
                            : value instanceof Class<?>);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Cannot read " + annotation, e);
        }
    }

    private static void refuse(Class<?> event, String verb, String reason) {
        throw new IllegalArgumentException(
                "The event class %s cannot be %s: %s".formatted(event.getName(), verb, reason));
    }
}
