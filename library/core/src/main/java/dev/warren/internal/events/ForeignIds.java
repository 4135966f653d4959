package dev.warren.internal.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.LongString;
import java.nio.ByteBuffer;
import java.util.Date;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Derives a message id from the id that another publisher has chosen. It uses the id's bytes, because decoding them as text
 * would make different ids equal. A number counts as its text. The results are stored in inboxes and must never change.
 */
final class ForeignIds {

    private ForeignIds() {}

    /** The client library decodes a property as UTF-8, and puts this character in place of invalid bytes. */
    static boolean hasLostBytes(@Nullable String text) {
        return text != null && text.indexOf('\uFFFD') >= 0;
    }

    /**
     * @param scope an event type or a source; it contains no space
     * @return null if the value is missing or blank, or is of a type that has no unambiguous text
     */
    static @Nullable UUID of(String scope, @Nullable Object value) {
        byte[] id = switch (value) {
            case byte[] bytes -> bytes;
            case LongString text -> text.getBytes();
            case String text -> encode(text);
            case Number number -> encode(number.toString());
            case Date time -> encode(time.toInstant().toString());
            case null, default -> new byte[0];
        };
        // A binary counter may consist of bytes that are white space in a text.
        if (id.length == 0 || (!(value instanceof byte[]) && new String(id, UTF_8).isBlank())) {
            return null;
        }
        byte[] prefix = (scope + " ").getBytes(UTF_8);
        return UUID.nameUUIDFromBytes(ByteBuffer.allocate(prefix.length + id.length)
                .put(prefix)
                .put(id)
                .array());
    }

    /** JSON can hold unpaired surrogates, which would all be encoded as a question mark. No UTF-8 starts with 0xFF. */
    private static byte[] encode(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        if (new String(bytes, UTF_8).equals(text)) {
            return bytes;
        }
        var units = ByteBuffer.allocate(1 + Character.BYTES * text.length()).put((byte) 0xFF);
        units.asCharBuffer().put(text);
        return units.array();
    }
}
