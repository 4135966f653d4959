package dev.warren.micronaut;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.EventClassCheck;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.codec.JsonFields;
import dev.warren.internal.connections.Failures;
import io.micronaut.context.ApplicationContext;
import io.micronaut.core.beans.exceptions.IntrospectionException;
import io.micronaut.core.type.Argument;
import io.micronaut.json.JsonMapper;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mapper of Micronaut RabbitMQ's listeners and clients. Its methods return empty for a class that it cannot read,
 * such as one that is not {@code @Serdeable}. Thread-safe.
 */
final class ApplicationMapper {
    private static final Logger log = LoggerFactory.getLogger(ApplicationMapper.class);

    private final JsonMapper mapper;
    private final ApplicationContext beans;
    private final SecondReading secondReading;
    /** Serde names the missing part of a class only at the first attempt. */
    private final Map<Type, Boolean> readable = new ConcurrentHashMap<>();

    private final Set<Type> reported = ConcurrentHashMap.newKeySet();

    ApplicationMapper(JsonMapper mapper, ApplicationContext beans) {
        this.mapper = mapper;
        this.beans = beans;
        String prefix = isSerde() ? "micronaut.serde" : "jackson";
        String naming = beans.getProperty(prefix + ".property-naming-strategy", String.class, "");
        secondReading = new SecondReading(naming, mapper, isSerde());
    }

    boolean isSerde() {
        return mapper.getClass().getName().startsWith("io.micronaut.serde.");
    }

    private String inclusionProperty() {
        return isSerde() ? SerdeCheck.INCLUSION : "jackson.serialization-inclusion";
    }

    boolean writesZeros() {
        return !beans.getProperty(inclusionProperty(), String.class, "").matches("(?i)non.default|custom");
    }

    List<String> disputedFields(Type event, boolean isPublished, CheckedCodec jackson) {
        return isSerde() && knows(event)
                ? new SerdeCheck(mapper, beans).disputedFields(event, isPublished, jackson)
                : List.of();
    }

    /** @throws IllegalArgumentException if the event would be sent without a part of its content */
    void requireContent(Class<?> event, boolean isPlain) {
        if (isSerde()) {
            new SerdeCheck(mapper, beans).requireContent(event);
        } else {
            beans.findBean(ObjectMapper.class)
                    .ifPresent(it -> EventClassCheck.requireContent(new Jackson2Codec(it), event));
        }
        // The consumers of an existing exchange expect what a @RabbitClient sends.
        if (!isPlain && !beans.containsProperty(inclusionProperty())) {
            new EventClass(event).parts().forEach(part -> requireEmptyValues(event, part));
        }
    }

    JsonFields writtenFields(Class<?> type) {
        if (isSerde()) {
            return new SerdeFields(mapper, beans).of(type);
        }
        return beans.findBean(ObjectMapper.class)
                .map(it -> new Jackson2Codec(it).writtenFields(type, type))
                .orElseGet(() -> new JsonFields(type, false, false, List.of()));
    }

    private void requireEmptyValues(Class<?> event, Class<?> part) {
        if (EventClass.fields(part).map(Field::getType).anyMatch(it -> it == String.class || SerdeCheck.canBeEmpty(it))
                && EventClass.elements(part).noneMatch(it -> it.isAnnotationPresent(JsonInclude.class))) {
            throw new IllegalArgumentException(
                    """
                    Micronaut's mapper leaves out the empty strings and collections of %s, so consumers would get null. \
                    Add @JsonInclude(ALWAYS) to %s, or set %s=ALWAYS""".formatted(event.getName(), part.getSimpleName(), inclusionProperty()));
        }
    }

    /** Like {@link #knows}, but warns once of each unknown class. */
    boolean reads(Type event) {
        boolean isKnown = knows(event);
        if (!isKnown && reported.add(event)) {
            log.warn(
                    "{} is converted with Warren's mapper, because Serde cannot read it. To use Serde's JSON,"
                            + " annotate it and the classes of its fields with @Serdeable. Otherwise set warren.json=default",
                    event.getTypeName());
        }
        return isKnown;
    }

    private boolean knows(Type event) {
        return readable.computeIfAbsent(event, type -> {
            try {
                var unused = mapper.readValue("{}".getBytes(UTF_8), Argument.of(type));
                return true;
            } catch (IOException | RuntimeException e) {
                return !isUnknownClass(e);
            }
        });
    }

    Optional<Object> read(byte[] json, Type type) throws IOException {
        if (!reads(type)) {
            return Optional.empty();
        }
        Object event;
        try {
            event = mapper.readValue(json, Argument.of(type));
        } catch (IOException | RuntimeException e) {
            throw failure(e);
        }
        if (event == null) {
            throw new IOException("the body is null");
        }
        // Jackson misjudges a class that has its own names or serializers, as the application's own JSON then shows.
        Optional<String> problem = secondReading.problem(json, type);
        if (problem.isPresent()
                && write(event)
                        .filter(it -> secondReading.problem(it, type).isEmpty())
                        .isPresent()) {
            throw new IOException(problem.get());
        }
        return Optional.of(event);
    }

    Optional<byte[]> write(Object event) throws IOException {
        if (!reads(event.getClass())) {
            return Optional.empty();
        }
        try {
            return Optional.of(mapper.writeValueAsBytes(event));
        } catch (IOException | RuntimeException e) {
            throw failure(e);
        }
    }

    /** Serde keeps only the text of some of these exceptions. */
    private static boolean isUnknownClass(Exception failure) {
        return Failures.causes(failure).stream()
                .anyMatch(it -> it instanceof IntrospectionException
                        || String.valueOf(it.getMessage()).matches("(?s)No (bean|(de)?serializable) introspection .*"));
    }

    /** Leaves out the cause, because it may quote the body. */
    private static IOException failure(Exception cause) {
        String reason = cause instanceof JsonProcessingException json ? json.getOriginalMessage() : cause.getMessage();
        return new IOException(
                "the application's JsonMapper failed: %s. Correct the message or the class, or set warren.json=default to use Warren's mapper"
                        .formatted(String.valueOf(reason).lines().findFirst().orElse("")));
    }
}
