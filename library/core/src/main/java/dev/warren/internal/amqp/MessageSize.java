package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.Frame;
import dev.warren.messaging.broker.MessageTooLargeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/** How large a message may be, the same for whoever says, carries and hears it. */
public final class MessageSize {

    /** Bytes of a body: 16 MiB, what RabbitMQ takes from version 4 on unless it is told otherwise. */
    public static final int LARGEST_BODY = 16 * 1024 * 1024;

    /** Bytes that are kept of a larger body: enough to see what it was. */
    public static final int FIRST_PART = 64 * 1024;

    /** Beyond it a message is counted by its bytes, and not only as one more. */
    public static final int SMALL = 16 * 1024;

    /** On a message that holds the first part of its body only: how many bytes the whole had. */
    public static final String WHOLE_BODY = "warren-whole-body";

    /** All properties travel in one frame. */
    private static final int LARGEST_FRAME = 128 * 1024;

    /** Brokers and traces add some on the way. */
    private static final int LARGEST_PROPERTIES = LARGEST_FRAME - 4 * 1024;

    /** Characters that are kept of a header's text. */
    private static final int LONGEST_TEXT = 1000;

    private static final int SHARE_OF_HEAP = 8;

    private MessageSize() {}

    /** Bytes that large messages may have together in one place of this process: an eighth of the heap, and one of them always. */
    public static long room() {
        return room(Runtime.getRuntime().maxMemory());
    }

    static long room(long heap) {
        return Math.max(heap / SHARE_OF_HEAP, LARGEST_BODY + LARGEST_FRAME);
    }

    /** How many bytes the whole body had, if a message holds the first part only. */
    public static Optional<Long> wholeBody(BasicProperties properties) {
        return Headers.of(properties).get(WHOLE_BODY) instanceof Number bytes
                ? Optional.of(bytes.longValue())
                : Optional.empty();
    }

    /** Properties of a message that holds the first part of its body only, and says so. */
    public static BasicProperties firstPartOf(long whole, BasicProperties properties) {
        return Headers.with(properties, WHOLE_BODY, whole);
    }

    public static int of(BasicProperties properties, byte[] body) {
        return size(Headers.of(properties)) + body.length;
    }

    /**
     * Nothing if a message may be published.
     *
     * @throws MessageTooLargeException saying what is too large about it
     */
    public static void check(BasicProperties properties, byte[] body) {
        if (body.length > LARGEST_BODY) {
            throw new MessageTooLargeException(
                    ("MESSAGE_TOO_LARGE: the body of %s has %s bytes, but the limit is %s bytes;"
                                    + " store the data elsewhere and send a reference instead")
                            .formatted(properties.getType(), body.length, LARGEST_BODY));
        }
        int headers = size(Headers.of(properties));
        if (headers > LARGEST_PROPERTIES) {
            throw new MessageTooLargeException(("MESSAGE_TOO_LARGE: the headers of %s have %s bytes, but the"
                            + " limit is %s bytes; move the data into the body")
                    .formatted(properties.getType(), headers, LARGEST_PROPERTIES));
        }
    }

    private static int size(Map<String, Object> headers) {
        try {
            return Math.toIntExact(Frame.tableSize(headers));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The beginning of a text that may be of any length. */
    public static String shortened(String text) {
        return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT) + "…";
    }
}
