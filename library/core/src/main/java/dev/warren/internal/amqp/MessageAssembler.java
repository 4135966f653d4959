package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.Frame;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way in on one channel, frame by frame: whole, cut to its first part, or dropped. Its body is put together here, in one
 * array of its size; the client would collect the frames and then copy them into another. For one thread.
 */
final class MessageAssembler {

    /** Of a header: before it are class and weight, two bytes each. */
    private static final int BODY_SIZE = 4;

    private final Frame method;
    private @Nullable Frame header;
    private byte[] body = {};
    private int filled;
    private long missing;

    MessageAssembler(Frame method) {
        this.method = method;
    }

    Frame method() {
        return method;
    }

    static long bodySize(Frame header) {
        return ByteBuffer.wrap(header.getPayload()).getLong(BODY_SIZE);
    }

    void take(Frame announced, int size) {
        header = announced;
        missing = size;
        body = new byte[size];
    }

    /** Keeps the first part only, and has the message say so. */
    void cut(Frame announced, long size, int kept) throws IOException {
        missing = size;
        body = new byte[kept];
        var properties = (BasicProperties)
                AMQImpl.readContentHeaderFrom(new DataInputStream(new ByteArrayInputStream(announced.getPayload())));
        int channel = Frames.channel(announced);
        byte[] written =
                MessageSize.firstPartOf(size, properties).toFrame(channel, kept).getPayload();
        header = new Frame(AMQP.FRAME_HEADER, channel, written);
    }

    void drop(long size) {
        missing = size;
    }

    void add(Frame part) {
        byte[] bytes = part.getPayload();
        int kept = Math.min(bytes.length, body.length - filled);
        System.arraycopy(bytes, 0, body, filled, kept);
        filled += kept;
        missing -= bytes.length;
    }

    boolean isComplete() {
        return missing <= 0;
    }

    /** What the client gets of it; nothing if it is dropped. */
    List<Frame> frames() {
        if (header == null) {
            return List.of();
        }
        return body.length == 0
                ? List.of(method, header)
                : List.of(method, header, new Frame(AMQP.FRAME_BODY, Frames.channel(method), body));
    }
}
