package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.CharConversionException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * Reads and writes one version of an event, strictly. Whatever the version, the event is the newest record: an older version has a
 * record of its own only between its JSON and that.
 */
final class EventCodec<E> {

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    // JSON between systems is UTF-8; guessing would let the same bytes mean two things.
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxNestingDepth(32).build())
                    .build())
            .addModule(ContractModule.forEvents())
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    textual -> textual.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .withCoercionConfig(UUID.class, id -> id.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail))
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            // Optional fields may be added within a version, so a listener passes over what it does not know.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            // And a speaker leaves out what it does not say: no schema allows null.
            .serializationInclusion(Include.NON_NULL)
            // Most programs use a few of the catalogue's events, and should not wait at their start for all others.
            .disable(DeserializationFeature.EAGER_DESERIALIZER_FETCH)
            .disable(SerializationFeature.EAGER_SERIALIZER_FETCH)
            .build();

    private final EventType type;
    private final boolean newest;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final Conversion<Object, E> upcast;
    private final Conversion<E, ?> downcast;

    private interface Conversion<A, B> {
        B apply(A value) throws IOException;
    }

    private EventCodec(
            EventType type, Class<?> shape, boolean newest, Conversion<Object, E> upcast, Conversion<E, ?> downcast) {
        this.type = type;
        this.newest = newest;
        this.reader = MAPPER.readerFor(shape);
        this.writer = MAPPER.writerFor(shape);
        this.upcast = upcast;
        this.downcast = downcast;
    }

    static <E> EventCodec<E> newest(EventType type, Class<E> event) {
        return new EventCodec<>(type, event, true, event::cast, event::cast);
    }

    /**
     * @param shape the record that the event was in this version
     * @param upcast says of what the version did not know that it is unknown
     * @param downcast leaves out what the version does not know
     */
    static <E, S> EventCodec<E> older(
            EventType type, Class<E> event, Class<S> shape, Function<S, E> upcast, Function<E, S> downcast) {
        return new EventCodec<>(
                type, shape, false, old -> upcast.apply(shape.cast(old)), it -> downcast.apply(event.cast(it)));
    }

    /** An older version that equals the newest one without some fields. It needs no record of its own. */
    static <E> EventCodec<E> lacking(EventType type, Class<E> event, Map<String, ?> placeholders) {
        ObjectNode added = MAPPER.valueToTree(placeholders);
        Conversion<Object, E> upcast = old -> {
            ObjectNode json = (ObjectNode) old;
            json.setAll(added);
            return MAPPER.treeToValue(json, event);
        };
        Conversion<E, ObjectNode> downcast = it -> {
            ObjectNode json = MAPPER.readValue(MAPPER.writeValueAsBytes(event.cast(it)), ObjectNode.class);
            return json.remove(placeholders.keySet());
        };
        return new EventCodec<>(type, ObjectNode.class, false, upcast, downcast);
    }

    /** Returns the names of the top-level fields that a JSON Schema describes. */
    static List<String> fieldsOf(String schema) {
        try {
            return MAPPER.readTree(schema).path("properties").properties().stream()
                    .map(Map.Entry::getKey)
                    .toList();
        } catch (JsonProcessingException invalid) {
            throw new IllegalArgumentException("The schema is not valid JSON", invalid);
        }
    }

    EventType type() {
        return type;
    }

    boolean isNewest() {
        return newest;
    }

    E read(byte[] json) {
        try (JsonParser parser = reader.createParser(json)) {
            Object shape = reader.readValue(parser);
            if (shape == null) {
                throw new InvalidEventException(type.name(), "$", "must be a JSON object but was null");
            }
            if (parser.nextToken() != null) {
                throw new InvalidEventException(
                        type.name(),
                        "$",
                        "must be one JSON object but was followed by " + ContractModule.found(parser));
            }
            return upcast.apply(shape);
        } catch (IOException problem) {
            throw InvalidEvents.explain(type, problem);
        }
    }

    byte[] write(E event) {
        try {
            return writer.writeValueAsBytes(downcast.apply(event));
        } catch (IOException failure) {
            if (failure.getCause() instanceof InvalidFieldException unrecognized) {
                throw unrecognized;
            }
            throw new IllegalStateException(type.name() + " could not be serialized as JSON", failure);
        }
    }

    /**
     * Puts what Jackson found into the contract's words. Jackson's own words, and the exception itself as a cause, would
     * name classes and quote the document, personal data included.
     */
    private static final class InvalidEvents {

        private InvalidEvents() {}

        static InvalidEventException explain(EventType type, IOException problem) {
            String path = problem instanceof JsonMappingException mapping ? path(mapping) : "$";
            Throwable cause = problem;
            while (cause instanceof JsonMappingException && cause.getCause() != null) {
                cause = cause.getCause();
            }
            return switch (cause) {
                case InvalidFieldException field ->
                    new InvalidEventException(type.name(), path + "." + field.field(), field.reason());
                case MismatchedInputException mismatch ->
                    new InvalidEventException(type.name(), path, mustBe(mismatch.getTargetType()));
                case InputCoercionException coercion ->
                    new InvalidEventException(type.name(), path, mustBe(coercion.getTargetType()));
                case JsonMappingException refused ->
                    new InvalidEventException(type.name(), path, refused.getOriginalMessage());
                case JsonProcessingException malformed ->
                    new InvalidEventException(type.name(), path, noJson(type, malformed));
                default ->
                    new InvalidEventException(
                            type.name(),
                            path,
                            cause instanceof CharConversionException ? "is not valid UTF-8" : "cannot be read");
            };
        }

        private static String path(JsonMappingException problem) {
            StringBuilder path = new StringBuilder("$");
            for (JsonMappingException.Reference step : problem.getPath()) {
                if (step.getFieldName() != null) {
                    path.append('.').append(step.getFieldName());
                } else {
                    path.append('[').append(step.getIndex()).append(']');
                }
            }
            return path.toString();
        }

        private static String mustBe(Class<?> target) {
            if (target == String.class) {
                return "must be a JSON string";
            }
            if (target == UUID.class) {
                return "must be a UUID";
            }
            if (target == boolean.class || target == Boolean.class) {
                return "must be a JSON boolean";
            }
            if (target == int.class || target == Integer.class) {
                return "must be a JSON integer that fits in 32 bits";
            }
            return target != null && List.class.isAssignableFrom(target)
                    ? "must be a JSON array"
                    : "must be a JSON object";
        }

        private static String noJson(EventType type, JsonProcessingException malformed) {
            JsonLocation at = malformed.getLocation();
            String where = at == null ? "" : " at line %s, column %s".formatted(at.getLineNr(), at.getColumnNr());
            return "is not valid JSON" + where + (type.personal() ? "" : " (" + malformed.getOriginalMessage() + ")");
        }
    }
}
