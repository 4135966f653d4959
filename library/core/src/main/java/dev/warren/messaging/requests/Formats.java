package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.STABLE;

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
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.encoding.Encoding;
import dev.warren.messaging.encoding.Encodings;
import dev.warren.messaging.encoding.ZoneIds;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apiguardian.api.API;

/** Reads and writes bodies in every {@link Format}, equally strictly. Thread-safe. */
@API(status = STABLE)
public final class Formats {

    private static final StreamReadConstraints LIMITS =
            StreamReadConstraints.builder().maxNestingDepth(32).build();

    /** A body that is not what its type says. The message follows the words for what it is of. */
    public static final class UnreadableBodyException extends Exception {

        UnreadableBodyException(String message) {
            super(message);
        }
    }

    private final ObjectMapper json;
    private final ObjectMapper cbor;

    /** @param contract teaches Jackson the types of the system's contract */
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
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                // As with events, a version may gain optional fields.
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
        mapper.getFactory().setStreamReadConstraints(LIMITS);
        return mapper;
    }

    public byte[] write(Format format, Object value) {
        try {
            return ZoneIds.write(mapper(format), value);
        } catch (IOException e) {
            throw new UncheckedIOException("a %s cannot be written".formatted(value.getClass()), e);
        }
    }

    /** @throws UnreadableBodyException with a text that quotes nothing of the body and names no class */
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

    /** @param schema such as {@code user.lookup.v1.answer}, which only Protobuf needs */
    public byte[] write(Format format, String schema, Object value) {
        return format == Format.PROTOBUF
                ? protobuf(schema).fromJson(schema, write(Format.JSON, value))
                : write(format, value);
    }

    /** @param schema such as {@code user.lookup.v1.question}, which only Protobuf needs */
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

    /** @throws RequestException if bodies of this schema cannot be in this format here */
    static void require(Format format, String schema) {
        if (format == Format.PROTOBUF) {
            protobuf(schema);
        }
    }

    private static Encoding protobuf(String schema) {
        try {
            var protobuf = Encodings.of(Format.PROTOBUF.mediaType())
                    .orElseThrow(() -> new IllegalArgumentException(
                            schema + " cannot be Protobuf here: add the dependency warren-protobuf"));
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
                        "this body has no schema, which Protobuf needs: use JSON or CBOR");
        };
    }

    private static String explain(Format format, IOException e) {
        if (!(e instanceof JsonMappingException mapping)) {
            return "is no valid " + format;
        }
        var path = new StringBuilder("$");
        mapping.getPath()
                .forEach(step -> path.append(
                        step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName()));
        Throwable cause = Failures.deepest(mapping);
        // A record's own refusal is worded for readers; Jackson's would name classes.
        return cause instanceof JsonProcessingException
                ? "does not fit its type at " + path
                : "is refused at %s: %s".formatted(path, cause.getMessage());
    }
}
