package dev.warren.edge.deadletters;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.deadletters.DisplayedBody;
import dev.warren.messaging.deadletters.Audit;
import dev.warren.messaging.deadletters.DeadLetter;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter with its message and audit log.
 *
 * @param contentType The content type of the message, or null if it has none.
 * @param headers The message headers, sorted by name.
 * @param body The message body as text, or null if it is not text. CBOR and Protobuf are shown as JSON. A large body is
 *     truncated to 64 KiB.
 * @param bodyBase64 The message body in Base64 if it is not text, otherwise null. A large body is truncated to 64 KiB.
 * @param bodySize The size of the body in bytes, before it is truncated for this response.
 * @param deeds The audit log of actions on this dead letter, oldest first.
 */
@Introspected
public record DeadLetterView(
        @JsonUnwrapped Summary summary,
        @Nullable String contentType,
        Map<String, Object> headers,
        @Nullable String body,
        @Nullable String bodyBase64,
        long bodySize,
        List<Audit.Entry> deeds) {

    /**
     * The summary of a dead letter that appears in lists.
     *
     * @param type The type of the message, or null if it has none.
     * @param correlationId The correlation ID of the message, or null if it has none.
     */
    @Introspected
    public record Summary(
            UUID id,
            String messageId,
            @Nullable String type,
            String reason,
            String handler,
            long attempts,
            Instant firstFailedAt,
            Instant lastFailedAt,
            DeadLetter.Status status,
            int version,
            @Nullable String correlationId) {

        public static Summary of(DeadLetter letter) {
            return new Summary(
                    letter.id(),
                    letter.messageId(),
                    letter.type(),
                    letter.reason(),
                    letter.handler(),
                    letter.attempts(),
                    letter.firstFailedAt(),
                    letter.lastFailedAt(),
                    letter.status(),
                    letter.version(),
                    letter.properties().getCorrelationId());
        }
    }

    public static DeadLetterView of(DeadLetter letter, List<Audit.Entry> deeds) {
        var body = DisplayedBody.of(letter);
        var headers = new TreeMap<String, Object>();
        Headers.of(letter.properties()).forEach((name, value) -> headers.put(name, asJson(value)));
        return new DeadLetterView(
                Summary.of(letter),
                letter.properties().getContentType(),
                headers,
                body.text(),
                body.base64(),
                body.size(),
                deeds);
    }

    /** Jackson cannot write the client's own types, such as {@code LongString}. */
    private static @Nullable Object asJson(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Number number -> number;
            case Boolean flag -> flag;
            case List<?> list -> list.stream().map(DeadLetterView::asJson).toList();
            default -> Headers.text(value);
        };
    }
}
