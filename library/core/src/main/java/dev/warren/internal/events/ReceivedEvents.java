package dev.warren.internal.events;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.codec.ContentTypes;
import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.jackson.JsonFormat;
import io.cloudevents.rw.CloudEventRWException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads CloudEvents 1.0 in whichever form the AMQP binding allows, so that any SDK may have sent them: in binary mode, with attributes as
 * headers behind either prefix, or in structured mode, as one JSON document.
 */
final class ReceivedEvents {

    static final String PREFIX = "cloudEvents:";
    static final String JSON = "application/json";

    /** For who cannot send a colon there. */
    static final String OTHER_PREFIX = "cloudEvents_";

    private static final String VERSION = "specversion";
    private static final String CONTENT_TYPE = "datacontenttype";
    private static final String DATA = "data";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(JsonFormat.getCloudEventJacksonModule())
            .build();

    private ReceivedEvents() {}

    /** @throws UnreadableMessageException if it is no event */
    static CloudEvent read(BasicProperties properties, byte[] body) {
        try {
            return ContentTypes.isStructuredEvent(properties.getContentType())
                    ? structured(body)
                    : binary(properties, body);
        } catch (IOException e) {
            // What the parser says of a document that is no JSON would quote it.
            String reason = e instanceof MismatchedInputException mismatch
                    ? mismatch.getOriginalMessage()
                    : "the body is not JSON";
            throw new UnreadableMessageException("not a valid CloudEvent: " + reason, e);
        } catch (CloudEventRWException | IllegalStateException e) {
            throw new UnreadableMessageException("not a valid CloudEvent: " + e.getMessage(), e);
        }
    }

    static boolean isCloudEvent(BasicProperties properties) {
        var headers = Headers.of(properties);
        return headers.containsKey(PREFIX + VERSION)
                || headers.containsKey(OTHER_PREFIX + VERSION)
                || ContentTypes.isStructuredEvent(properties.getContentType());
    }

    private static CloudEvent structured(byte[] body) throws IOException {
        ObjectNode document = MAPPER.readValue(body, ObjectNode.class);
        if (document == null) {
            throw new UnreadableMessageException("not a valid CloudEvent: the body is null");
        }
        // The SDK recognizes only some JSON types, such as application/json, but reads data without a type as JSON.
        String declared = document.path(CONTENT_TYPE).textValue();
        if (ContentTypes.isJson(declared)) {
            document.remove(CONTENT_TYPE);
        }
        CloudEvent event = MAPPER.treeToValue(document, CloudEvent.class);
        checkVersion(event.getSpecVersion().toString());
        // JSON Format, 3.1: what names no type is JSON.
        String contentType = declared == null ? JSON : declared;
        var result = CloudEventBuilder.v1(event);
        if (ContentTypes.isJson(contentType) && document.hasNonNull(DATA)) {
            return result.withData(ContentTypes.mediaType(contentType), exactData(body))
                    .build();
        }
        return result.withDataContentType(contentType).build();
    }

    /** Copies the member {@code data} token by token, because a tree would round its numbers. */
    private static byte[] exactData(byte[] body) throws IOException {
        var copy = new ByteArrayOutputStream();
        try (var parser = MAPPER.createParser(body)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                if (name.equals(DATA)) {
                    // As in the tree, the last member of that name counts.
                    copy.reset();
                    copyValue(parser, copy);
                } else {
                    parser.skipChildren();
                }
            }
        }
        return copy.toByteArray();
    }

    private static void copyValue(JsonParser parser, OutputStream target) throws IOException {
        try (var generator = MAPPER.createGenerator(target)) {
            do {
                if (parser.currentToken().isNumeric()) {
                    generator.writeNumber(parser.getText());
                } else {
                    generator.copyCurrentEvent(parser);
                }
            } while (!generator.getOutputContext().inRoot() && parser.nextToken() != null);
        }
    }

    private static CloudEvent binary(BasicProperties properties, byte[] body) {
        var headers = Headers.of(properties);
        Object version = headers.get(PREFIX + VERSION);
        checkVersion(Headers.text(version == null ? headers.get(OTHER_PREFIX + VERSION) : version));
        var builder = CloudEventBuilder.v1();
        headers.forEach((header, value) -> {
            if (header.startsWith(PREFIX) || header.startsWith(OTHER_PREFIX)) {
                // Both are of one length.
                String name = header.substring(PREFIX.length());
                if (!name.equals(VERSION)) {
                    String text = String.valueOf(Headers.text(value));
                    // Earlier releases sent the name of a service unquoted.
                    builder.withContextAttribute(
                            name, name.equals("source") && text.contains(" ") ? SourceUris.quoted(text) : text);
                }
            }
        });
        return (properties.getContentType() == null
                        ? builder.withData(body)
                        : builder.withData(properties.getContentType(), body))
                .build();
    }

    private static void checkVersion(@Nullable String version) {
        if (!"1.0".equals(version)) {
            throw new UnreadableMessageException("header cloudEvents:specversion must be 1.0 but was " + version
                    + ": publish CloudEvents 1.0, in binary or structured mode");
        }
    }
}
