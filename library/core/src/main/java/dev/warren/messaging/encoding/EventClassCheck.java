package dev.warren.messaging.encoding;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses the event classes that Jackson cannot read, or would read with wrong values. */
@ApiStatus.Internal
public final class EventClassCheck {
    private static final Logger log = LoggerFactory.getLogger(EventClassCheck.class);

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
            @Jacksonized @Builder; with Kotlin, add jackson-module-kotlin""";

    private static final String SHOW = "Add getters or @JsonProperty";

    private EventClassCheck() {}

    /**
     * @param type the event class with its type arguments
     * @param isForeign whether its messages come from an existing queue or exchange, and so not from Warren's mapper
     * @throws IllegalArgumentException if the codec would misread the event
     */
    public static void consumed(CheckedCodec codec, Class<?> event, Type type, boolean isForeign) {
        var shape = new EventClass(type);
        ignoredAnnotations(codec, event, shape).findFirst().ifPresent(it -> refuse(event, it));
        codec.cannotCreate(event, event).ifPresent(reason -> refuse(event, reason + ". " + CREATE));
        if (isEveryField(event, codec.unreadFields(event, event))) {
            refuse(event, "Jackson sees none of its fields. " + SHOW);
        }
        warnOfHiddenFields(event, shape, "read", part -> codec.unreadFields(event, part));
        // Only a warning, because the field may always be null. Otherwise its events become dead letters.
        shape.parts().stream()
                .filter(part -> !part.equals(event)
                        && EventClass.whyConstantIsNoEvent(part).isEmpty())
                .forEach(part -> codec.cannotCreate(event, part)
                        .ifPresent(it -> log.warn(
                                "{} cannot be read if it contains a {}: {}. Such events become dead letters." + " {}",
                                event,
                                part,
                                it,
                                CREATE)));
        List<String> renamings = shape.parts().stream()
                .flatMap(EventClassCheck::renamings)
                .distinct()
                .toList();
        if (!renamings.isEmpty()) {
            String problem = "Jackson does not understand %s. Add @JsonProperty or @JsonNaming. %s"
                    .formatted(renamings, OTHER_MAPPER);
            if (isForeign) {
                refuse(event, problem);
            }
            log.warn("{} is read under the names of its fields: {}", event, problem);
        }
    }

    /** @throws IllegalArgumentException if the event would be sent without its content */
    public static void requireContent(CheckedCodec codec, Class<?> event) {
        if (isEveryField(event, codec.unwrittenFields(event, event))) {
            throw new IllegalArgumentException(
                    "The event class %s would be sent as {}, because Jackson sees none of its fields. %s"
                            .formatted(event.getName(), SHOW));
        }
        warnOfHiddenFields(event, new EventClass(event), "sent", part -> codec.unwrittenFields(event, part));
    }

    private static boolean isEveryField(Class<?> event, List<String> fields) {
        return !fields.isEmpty() && fields.size() == EventClass.fields(event).count();
    }

    /** Only warns, because a field may be meant to stay out of the message. */
    private static void warnOfHiddenFields(
            Class<?> event, EventClass shape, String verb, Function<Class<?>, List<String>> hiddenFields) {
        for (Class<?> part : shape.parts()) {
            List<String> fields = hiddenFields.apply(part);
            if (!fields.isEmpty()) {
                log.warn(
                        "{} is {} without the fields {} of {}, which Jackson does not see. {}, or mark them with @JsonIgnore",
                        event,
                        verb,
                        fields,
                        part.getSimpleName(),
                        SHOW);
            }
        }
    }

    /** Only warns, because its consumers already expect the JSON as it is. */
    public static void published(CheckedCodec codec, Class<?> event) {
        ignoredAnnotations(codec, event, new EventClass(event))
                .forEach(it -> log.warn("{} is written without some of its annotations: {}", event, it));
    }

    /** Only warns, because the fields may not matter to the application's listeners. */
    public static void publishedAndConsumed(CheckedCodec codec, Class<?> event, Type type) {
        List<String> lost = new RoundTrip(codec, event).lostFields(new EventClass(type));
        if (!lost.isEmpty()) {
            log.warn(
                    "{} is not read as it is written: {} would get wrong values, or make the event a dead letter. {}",
                    event,
                    lost,
                    codec.isDefault()
                            ? "Change these properties, or use your own mapper with a starter's warren.json=application, which changes the JSON. Kotlin needs jackson-module-kotlin, and java.time.Duration in place of its own"
                            : "Change these properties, or configure the mapper for them");
        }
    }

    private static Stream<String> ignoredAnnotations(CheckedCodec codec, Class<?> event, EventClass shape) {
        int version = codec.jacksonVersion(event);
        int other = version == 2 ? 3 : 2;
        List<String> ignored = shape.annotationsOnlyFor(other);
        return ignored.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        "Jackson %1$s does not understand %2$s of Jackson %3$s. Use the annotations of Jackson %1$s. %4$s"
                                .formatted(version, ignored, other, OTHER_MAPPER));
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

    private static void refuse(Class<?> event, String reason) {
        throw new IllegalArgumentException("The event class %s cannot be read: %s".formatted(event.getName(), reason));
    }
}
