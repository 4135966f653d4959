package dev.warren.edge.json;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.warren.edge.cbor.Negotiation;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.SafeValues;
import dev.warren.internal.codec.Cbor;
import io.micronaut.core.annotation.Order;
import io.micronaut.core.io.buffer.ByteBuffer;
import io.micronaut.core.io.buffer.ReferenceCounted;
import io.micronaut.core.type.Argument;
import io.micronaut.core.type.Headers;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.body.MessageBodyReader;
import io.micronaut.http.codec.CodecException;
import io.micronaut.jackson.JacksonConfiguration;
import io.micronaut.json.body.JsonMessageHandler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON request bodies strictly, and turns a failure into a problem. The HTTP client's responses also pass through
 * here, and are read leniently.
 */
@Singleton
@Order(JsonMessageHandler.ORDER - 1)
@Consumes(MediaType.APPLICATION_JSON)
final class RequestBodies<T> implements MessageBodyReader<T> {

    private final ObjectMapper lenient;
    private final ObjectMapper strict;
    private final UnreadableBodies unreadable;
    private final Map<Argument<?>, ObjectReader> readers = new ConcurrentHashMap<>();

    RequestBodies(ObjectMapper mapper, UnreadableBodies unreadable) {
        this.lenient = mapper;
        this.strict = StrictJson.from(mapper);
        this.unreadable = unreadable;
    }

    @Override
    public @Nullable T read(Argument<T> type, MediaType mediaType, Headers headers, ByteBuffer<?> buffer) {
        T body = read(type, headers, buffer.toByteArray());
        // On failure the caller releases it.
        if (buffer instanceof ReferenceCounted counted) {
            counted.release();
        }
        return body;
    }

    @Override
    public @Nullable T read(Argument<T> type, MediaType mediaType, Headers headers, InputStream stream) {
        try {
            return read(type, headers, stream.readAllBytes());
        } catch (IOException e) {
            throw new CodecException("The request body could not be received", e);
        }
    }

    private @Nullable T read(Argument<T> type, Headers headers, byte[] sent) {
        // Every request has this header, and no response (RFC 9110, 7.2).
        boolean isRequest = headers.contains(HttpHeaders.HOST);
        if (isRequest) {
            refuseEncoded(headers.get(HttpHeaders.CONTENT_ENCODING));
        }
        boolean isCbor = Negotiation.SENT_AS_CBOR.equals(headers.get(HttpHeaders.CONTENT_TYPE));
        byte[] body = isCbor && sent.length > 0 ? fromCbor(sent) : sent;
        // Micronaut recognizes a missing body only by its length, which a body in chunks does not state.
        if (OptionalBodies.isOptionalBody(type) && new String(body, StandardCharsets.UTF_8).isBlank()) {
            return null;
        }
        try {
            return isRequest
                    ? readers.computeIfAbsent(type, it -> reader(strict, it)).readValue(body)
                    : reader(lenient, type).readValue(body);
        } catch (IOException | IllegalArgumentException e) {
            throw new CodecException("The request body could not be read", unreadable.explain(body, e));
        }
    }

    private static byte[] fromCbor(byte[] body) {
        try {
            return Cbor.decode(body);
        } catch (IllegalArgumentException e) {
            throw new CodecException(
                    "The request body could not be read",
                    e.getCause() instanceof StreamConstraintsException limit
                            ? UnreadableBodies.beyondLimits(limit)
                            : UnreadableBodies.problem(Codes.MALFORMED_JSON, String.valueOf(e.getMessage())));
        }
    }

    /** The server has unpacked what it can, and taken the header away. */
    private static void refuseEncoded(@Nullable String encoding) {
        if (encoding != null && !encoding.isBlank() && !encoding.trim().equalsIgnoreCase("identity")) {
            throw new CodecException(
                    "The request body has an unsupported Content-Encoding",
                    new ProblemException(
                            HttpStatus.UNSUPPORTED_MEDIA_TYPE,
                            Codes.UNSUPPORTED_MEDIA_TYPE,
                            "Content-Encoding must be gzip or deflate, or left out, but was "
                                    + SafeValues.cut(encoding)));
        }
    }

    private static ObjectReader reader(ObjectMapper json, Argument<?> type) {
        JavaType javaType = JacksonConfiguration.constructType(type, json.getTypeFactory());
        return json.readerFor(javaType);
    }
}
