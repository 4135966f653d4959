package dev.warren.messaging.deadletters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.broker.MessageSize;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Base64;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The body of a dead letter as an operator sees it. CBOR and Protobuf are converted to JSON.
 *
 * @param text null if the body is not text
 * @param base64 null if the body is text
 * @param size in bytes, before the body was truncated for display
 * @param truncated whether this is only the first part of the message's body
 */
@API(status = INTERNAL)
public record DisplayedBody(@Nullable String text, @Nullable String base64, long size, boolean truncated) {

    public static DisplayedBody of(DeadLetter stored) {
        DeadLetter letter = stored.readable();
        byte[] body = letter.body();
        boolean truncated = body.length < letter.bodySize()
                || MessageSize.wholeBody(letter.properties()).isPresent();
        var characters = CharBuffer.allocate(body.length);
        // A truncated body may end within a character.
        var result = UTF_8.newDecoder().decode(ByteBuffer.wrap(body), characters, !truncated);
        return result.isError()
                ? new DisplayedBody(null, Base64.getEncoder().encodeToString(body), letter.bodySize(), truncated)
                : new DisplayedBody(characters.flip().toString(), null, letter.bodySize(), truncated);
    }
}
