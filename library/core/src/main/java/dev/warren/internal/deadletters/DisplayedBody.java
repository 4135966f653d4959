package dev.warren.internal.deadletters;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.codec.Encodings;
import dev.warren.messaging.deadletters.DeadLetter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The body of a message as an operator sees it. CBOR and Protobuf are converted to JSON.
 *
 * @param text null if the body is not text
 * @param base64 null if the body is text
 * @param size in bytes, before the body was truncated for display
 * @param truncated whether this is only the first part of the message's body
 */
public record DisplayedBody(@Nullable String text, @Nullable String base64, long size, boolean truncated) {

    public static DisplayedBody of(DeadLetter stored) {
        return of(stored.properties(), stored.body(), stored.bodySize());
    }

    /** @param first the first bytes of a body, or all of them */
    public static DisplayedBody of(BasicProperties properties, byte[] first, long storedSize) {
        boolean truncated =
                first.length < storedSize || MessageSize.wholeBody(properties).isPresent();
        byte[] body = truncated ? first : Encodings.asJson(properties, first).orElse(first);
        long size = truncated ? storedSize : body.length;
        var characters = CharBuffer.allocate(body.length);
        // A truncated body may end within a character.
        var result = UTF_8.newDecoder().decode(ByteBuffer.wrap(body), characters, !truncated);
        return result.isError()
                ? new DisplayedBody(null, Base64.getEncoder().encodeToString(body), size, truncated)
                : new DisplayedBody(characters.flip().toString(), null, size, truncated);
    }
}
