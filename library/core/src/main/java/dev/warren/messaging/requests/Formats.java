package dev.warren.messaging.requests;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperBuilder;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.codec.ZoneIds;
import dev.warren.internal.connections.Failures;
import dev.warren.messaging.encoding.Encoding;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Serializes and deserializes request and reply bodies in each {@link Format}. All formats follow the same rules:
 * unknown fields are ignored, while duplicate fields, trailing data and more than 32 levels of nesting are rejected.
 * Thread-safe.
 *
 * @since 0.1.0
 */
public final class Formats {

    private static final StreamReadConstraints LIMITS =
            StreamReadConstraints.builder().maxNestingDepth(32).build();

    /**
     * Signals that a body cannot be deserialized as the expected type. The message is a fragment, such as {@code is
     * null}, to append to a description of the body.
     */
    public static final class UnreadableBodyException extends Exception {

        UnreadableBodyException(String message) {
            super(message);
        }
    }

    private final ObjectMapper json;
    private final ObjectMapper cbor;

    /**
     * Creates the mappers.
     *
     * @param contract a Jackson module for the application's types, such as {@code JavaTimeModule}
     */
    public Formats(Module contract) {
        json = strict(JsonMapper.builder(), contract);
        cbor = strict(CBORMapper.builder(), contract);
    }

    private static ObjectMapper strict(MapperBuilder<?, ?> builder, Module contract) {
        ObjectMapper mapper = builder.addModules(new Jdk8Module(), ZoneIds.module(), contract)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                // As with events, a version may gain optional fields.
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
        mapper.getFactory().setStreamReadConstraints(LIMITS);
        return mapper;
    }

    /**
     * Serializes a value as JSON or CBOR.
     *
     * @throws RequestException if the format is Protobuf, which needs a schema name
     */
    public byte[] write(Format format, Object value) {
        try {
            return ZoneIds.write(mapper(format), value);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot serialize a value of %s".formatted(value.getClass()), e);
        }
    }

    /**
     * Deserializes a JSON or CBOR body.
     *
     * @throws UnreadableBodyException if the body is invalid; the message gives the position of the error instead of
     *     quoting the body
     * @throws RequestException if the format is Protobuf, which needs a schema name
     */
    public <T> T read(Format format, byte[] body, Class<T> type) throws UnreadableBodyException {
        try {
            T value = ZoneIds.read(mapper(format), body, type);
            if (value == null) {
                throw new UnreadableBodyException("is null");
            }
            return value;
        } catch (IOException e) {
            throw new UnreadableBodyException(explain(format, e));
        }
    }

    /**
     * Serializes a value in any format.
     *
     * @param schema the schema name, such as {@code user.lookup.v1.answer}; used only for Protobuf
     * @throws RequestException if the format is Protobuf and the module or the schema is missing
     */
    public byte[] write(Format format, String schema, Object value) {
        return format == Format.PROTOBUF
                ? protobuf(schema).fromJson(schema, write(Format.JSON, value))
                : write(format, value);
    }

    /**
     * Deserializes a body in any format.
     *
     * @param schema the schema name, such as {@code user.lookup.v1.question}; used only for Protobuf
     * @throws UnreadableBodyException if the body is invalid
     * @throws RequestException if the format is Protobuf and the module or the schema is missing
     */
    public <T> T read(Format format, String schema, byte[] body, Class<T> type) throws UnreadableBodyException {
        if (format != Format.PROTOBUF) {
            return read(format, body, type);
        }
        try {
            return read(Format.JSON, protobuf(schema).toJson(schema, body), type);
        } catch (IllegalArgumentException e) {
            throw new UnreadableBodyException("cannot be read: " + e.getMessage());
        }
    }

    private static Encoding protobuf(String schema) {
        try {
            var protobuf = Encodings.of(Format.PROTOBUF.mediaType())
                    .orElseThrow(() -> new IllegalArgumentException(
                            schema + " cannot be encoded as Protobuf. Add the dependency warren-protobuf"));
            protobuf.require(schema);
            return protobuf;
        } catch (IllegalArgumentException e) {
            throw new RequestException(
                    RequestException.Reason.UNSUPPORTED_CONTENT_TYPE, String.valueOf(e.getMessage()));
        }
    }

    private ObjectMapper mapper(Format format) {
        return switch (format) {
            case JSON -> json;
            case CBOR -> cbor;
            case PROTOBUF ->
                throw new RequestException(
                        RequestException.Reason.UNSUPPORTED_CONTENT_TYPE,
                        "Protobuf requires a schema, and this body has none. Use JSON or CBOR");
        };
    }

    private static String explain(Format format, IOException e) {
        if (!(e instanceof JsonMappingException mapping)) {
            return "is not valid " + format;
        }
        var path = new StringBuilder("$");
        mapping.getPath()
                .forEach(step -> path.append(
                        step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName()));
        Throwable cause = Failures.deepest(mapping);
        // A record's own refusal is worded for readers; Jackson's would name classes.
        return cause instanceof JsonProcessingException
                ? "does not match the expected type at " + path
                : "has an invalid value at %s: %s".formatted(path, cause.getMessage());
    }
}
