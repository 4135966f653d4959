package dev.warren.edge.cbor;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.codec.Cbor;
import io.micronaut.core.type.Argument;
import io.micronaut.core.type.MutableHeaders;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.body.MessageBodyWriter;
import io.micronaut.http.codec.CodecException;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.OutputStream;

/** Writes in CBOR what would be the same in JSON. */
@Singleton
@Produces(CborBodies.CBOR)
final class CborBodies implements MessageBodyWriter<Object> {

    static final String CBOR = Cbor.MEDIA_TYPE;

    private static final MediaType TYPE = MediaType.of(CBOR);

    private final ObjectMapper json;

    CborBodies(ObjectMapper json) {
        this.json = json;
    }

    @Override
    public boolean isWriteable(Argument<Object> type, MediaType mediaType) {
        return mediaType != null && mediaType.matches(TYPE);
    }

    @Override
    public void writeTo(
            Argument<Object> type, MediaType mediaType, Object body, MutableHeaders headers, OutputStream out) {
        headers.set(HttpHeaders.CONTENT_TYPE, TYPE);
        try {
            // By way of JSON: asked directly, Jackson writes a UUID as bytes.
            out.write(Cbor.encode(json.writeValueAsBytes(body)));
        } catch (IOException e) {
            throw new CodecException("The response cannot be written as CBOR", e);
        }
    }
}
