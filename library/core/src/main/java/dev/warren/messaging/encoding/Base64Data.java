package dev.warren.messaging.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.internal.media.ContentTypes;
import java.io.IOException;
import java.util.Optional;

/** Decodes the {@code data_base64} of a structured CloudEvent, which would hide its data from a search or an erasure. */
final class Base64Data {
    private static final String FIELD = "data_base64";
    private static final String CONTENT_TYPE = "datacontenttype";

    /** The result may be stored and redriven, so decimals must not change. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private Base64Data() {}

    /** Returns the same event with JSON in {@code data}; empty if it has no {@code data_base64} that can be read. */
    static Optional<byte[]> inline(byte[] document) {
        try {
            if (!(JSON.readTree(document) instanceof ObjectNode event)
                    || !event.path(FIELD).isTextual()
                    || event.has("data")) {
                return Optional.empty();
            }
            String contentType = event.path(CONTENT_TYPE).asText("");
            byte[] bytes = event.remove(FIELD).binaryValue();
            Optional<Encoding> encoding = Encodings.of(contentType);
            if (encoding.isPresent()) {
                bytes = encoding.get().toJson(event.path("type").asText(), bytes);
                event.put(CONTENT_TYPE, Encodings.JSON);
            } else if (!contentType.isEmpty() && !ContentTypes.isJson(contentType)) {
                return Optional.empty();
            }
            JsonNode data =
                    JSON.readTree(ContentTypes.toUtf8(contentType, bytes).orElse(bytes));
            return data.isMissingNode()
                    ? Optional.empty()
                    : Optional.of(event.set("data", data).toString().getBytes(UTF_8));
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }
}
