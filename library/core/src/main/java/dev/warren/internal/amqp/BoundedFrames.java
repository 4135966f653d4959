package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Method;
import com.rabbitmq.client.WriteListener;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.SocketFrameHandler;
import dev.warren.internal.amqp.Unacknowledged.Place;
import dev.warren.internal.support.ProcessPause;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The frames of a connection, with bounded memory whatever its consumers are sent. A body that is larger than the limit comes as its first
 * part: the client would close the connection, and get the message again for ever. Large messages come as {@link Unacknowledged} has room for
 * them: a prefetch counts messages, not bytes.
 *
 * <p>What finds no room is read and dropped, and given back to its queue later, without its consumer's knowledge; an acknowledgement of
 * "all up to here" is written so that it leaves those out. So nobody may publish on a channel that consumes.
 */
final class BoundedFrames extends SocketFrameHandler {

    /** For a client that asks for a frame, when there is none for it. */
    private static final Frame NOTHING = new Frame(AMQP.FRAME_HEARTBEAT, 0, new byte[0]);

    /** Headers that were nearly too large when they were published are larger with those that the broker adds, and sent all the same. */
    private static final int LARGEST_FRAME = 1024 * 1024;

    private static final long STREAM_WAITS_MILLIS = 10_000;

    /** Methods by class and number, as they begin in a frame (AMQP 0-9-1, 4.2.4). */
    private static final int TUNE = 10 << 16 | 30;

    private static final int CHANNEL_CLOSE = 20 << 16 | 40;

    private static final int CHANNEL_CLOSE_OK = 20 << 16 | 41;
    private static final int CONSUME = 60 << 16 | 20;
    private static final int PUBLISH = 60 << 16 | 40;
    private static final int RETURN = 60 << 16 | 50;
    private static final int DELIVER = 60 << 16 | 60;
    private static final int GET_OK = 60 << 16 | 71;
    private static final int ACK = 60 << 16 | 80;
    private static final int REJECT = 60 << 16 | 90;
    private static final int NACK = 60 << 16 | 120;
    private static final int REQUEUE = 2;

    /** {@code super.flush()} of an older client, which the compiler cannot see; null with a newer client. */
    private static final @Nullable MethodHandle OLDER_FLUSH = olderFlush();

    private final int largest;
    private final Unacknowledged unacknowledged;
    private final SocketWatchdog watchdog;

    /** Only on the connection's thread. */
    private final Map<Integer, MessageAssembler> arriving = new HashMap<>();

    /** Only on the connection's thread. */
    private final Queue<Frame> ready = new ArrayDeque<>();

    /** Channels whose consumers acknowledge nothing. */
    private final Set<Integer> unacknowledging = ConcurrentHashMap.newKeySet();

    private final Set<Integer> streaming = ConcurrentHashMap.newKeySet();

    /** Who has more to write at once. */
    private volatile @Nullable Thread gathering;

    /** Held from what is decided about settlements until it is written: the broker must hear them in that order. */
    private final ReentrantLock settling = new ReentrantLock();

    BoundedFrames(Socket socket, ExecutorService shutdown, int largest, Unacknowledged unacknowledged)
            throws IOException {
        super(socket, shutdown, LARGEST_FRAME);
        this.largest = largest;
        this.unacknowledged = unacknowledged;
        this.watchdog = new SocketWatchdog(socket);
    }

    SocketWatchdog watchdog() {
        return watchdog;
    }

    /** Older clients never call this, and keep the limit that the constructor set. */
    @Override
    public void setFrameMax(int negotiated) {
        super.setFrameMax(LARGEST_FRAME);
    }

    @Override
    public @Nullable Frame readFrame() throws IOException {
        if (ready.isEmpty()) {
            Frame frame = super.readFrame();
            if (frame == null) {
                return null;
            }
            watchdog.frameRead();
            receive(frame);
        }
        return ready.isEmpty() ? NOTHING : ready.remove();
    }

    private void receive(Frame frame) throws IOException {
        int channel = Frames.channel(frame);
        switch (method(frame)) {
            case DELIVER, GET_OK, RETURN -> arriving.put(channel, new MessageAssembler(frame));
            case TUNE -> ready.add(ProcessPause.longest().isZero() ? frame : withoutHeartbeat(frame));
            case CHANNEL_CLOSE, CHANNEL_CLOSE_OK -> {
                arriving.remove(channel);
                unacknowledging.remove(channel);
                streaming.remove(channel);
                unacknowledged.closed(channel);
                ready.add(frame);
            }
            default -> {
                if (Frames.type(frame) == AMQP.FRAME_HEADER && arriving.containsKey(channel)) {
                    announced(arriving.get(channel), frame);
                } else if (Frames.type(frame) == AMQP.FRAME_BODY && arriving.containsKey(channel)) {
                    arriving.get(channel).add(frame);
                } else {
                    ready.add(frame);
                    return;
                }
                if (arriving.get(channel).isComplete()) {
                    ready.addAll(arriving.remove(channel).frames());
                }
            }
        }
    }

    /** The client would choose the shorter of its own interval and the broker's proposal, but the broker accepts any. */
    private static Frame withoutHeartbeat(Frame tune) {
        byte[] payload = tune.getPayload().clone();
        ByteBuffer.wrap(payload).putShort(payload.length - Short.BYTES, (short) 0);
        return new Frame(AMQP.FRAME_METHOD, 0, payload);
    }

    private void announced(MessageAssembler message, Frame header) throws IOException {
        long size = MessageAssembler.bodySize(header);
        boolean whole = size >= 0 && size <= largest;
        int kept = whole ? (int) size : Math.min(MessageSize.FIRST_PART, largest);
        if (!hasRoom(message.method(), header.getPayload().length + kept)) {
            message.drop(size);
        } else if (whole) {
            message.take(header, kept);
        } else {
            message.cut(header, size, kept);
        }
    }

    private boolean hasRoom(Frame frame, int size) throws IOException {
        int channel = Frames.channel(frame);
        if (method(frame) != DELIVER || unacknowledging.contains(channel)) {
            return true;
        }
        var delivered = (AMQP.Basic.Deliver) read(frame);
        var place = new Place(channel, delivered.getDeliveryTag());
        if (!streaming.contains(channel)) {
            return unacknowledged.take(place, size, delivered.getRedelivered());
        }
        try {
            if (unacknowledged.await(place, size, STREAM_WAITS_MILLIS)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for buffer space for a stream message");
        }
        // Whoever reads a stream begins again behind the last message that was handled.
        throw new IOException(("no buffer space for a stream message of %s bytes became free within %s"
                        + " s, because earlier messages are still unacknowledged")
                .formatted(size, STREAM_WAITS_MILLIS / 1000));
    }

    @Override
    public void writeFrame(Frame frame) throws IOException {
        watchdog.writeStarted();
        try {
            write(frame);
        } finally {
            watchdog.writeEnded();
        }
    }

    private void write(Frame frame) throws IOException {
        int method = method(frame);
        if (method == PUBLISH || Frames.type(frame) == AMQP.FRAME_HEADER || Frames.type(frame) == AMQP.FRAME_BODY) {
            super.writeFrame(frame);
            return;
        }
        settling.lock();
        try {
            switch (method) {
                case ACK, NACK, REJECT -> settle(frame);
                case CONSUME -> {
                    note((AMQP.Basic.Consume) read(frame), Frames.channel(frame));
                    super.writeFrame(frame);
                }
                case CHANNEL_CLOSE -> {
                    unacknowledged.closing(Frames.channel(frame));
                    super.writeFrame(frame);
                }
                default -> super.writeFrame(frame);
            }
            // Whatever is written, heartbeats too, is an occasion: another instance may have taken what was given back
            // last.
            for (var place : unacknowledged.giveBack()) {
                super.writeFrame(settlement(place.channel(), NACK, place.tag(), REQUEUE));
            }
        } finally {
            settling.unlock();
        }
    }

    /** What this thread writes stays in the buffer from now on, until that is full or somebody else writes; or no longer. */
    void gather(boolean gathers) {
        gathering = gathers ? Thread.currentThread() : null;
    }

    @Override
    public void flush(@Nullable WriteListener listener) throws IOException {
        if (Thread.currentThread() != gathering) {
            watchdog.writeStarted();
            try {
                super.flush(listener);
            } finally {
                watchdog.writeEnded();
            }
        }
    }

    /** Overrides the method that older clients have instead of {@link #flush(WriteListener)}. */
    public void flush() throws IOException {
        if (OLDER_FLUSH == null) {
            flush(null);
        } else if (Thread.currentThread() != gathering) {
            watchdog.writeStarted();
            try {
                OLDER_FLUSH.invokeExact(this);
            } catch (IOException | RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IOException("Could not flush the connection to the broker", e);
            } finally {
                watchdog.writeEnded();
            }
        }
    }

    private static @Nullable MethodHandle olderFlush() {
        try {
            return MethodHandles.lookup()
                    .findSpecial(
                            SocketFrameHandler.class, "flush", MethodType.methodType(void.class), BoundedFrames.class);
        } catch (NoSuchMethodException newerClient) {
            return null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("This version of com.rabbitmq:amqp-client is not supported", e);
        }
    }

    private void note(AMQP.Basic.Consume consumer, int channel) {
        if (consumer.getNoAck()) {
            unacknowledging.add(channel);
        }
        if (consumer.getArguments() != null && consumer.getArguments().containsKey("x-stream-offset")) {
            streaming.add(channel);
        }
    }

    private void settle(Frame frame) throws IOException {
        int channel = Frames.channel(frame);
        var settled = switch (read(frame)) {
            case AMQP.Basic.Ack ack ->
                unacknowledged.settle(new Place(channel, ack.getDeliveryTag()), ack.getMultiple());
            case AMQP.Basic.Nack nack ->
                unacknowledged.settle(new Place(channel, nack.getDeliveryTag()), nack.getMultiple());
            case AMQP.Basic.Reject reject -> unacknowledged.settle(new Place(channel, reject.getDeliveryTag()), false);
            case Method other ->
                throw new IllegalStateException(
                        "Internal error: expected the AMQP method basic.ack, basic.nack or basic.reject but was "
                                + other);
        };
        if (settled.isEmpty()) {
            super.writeFrame(frame);
            return;
        }
        int requeue = frame.getPayload()[Integer.BYTES + Long.BYTES] & REQUEUE;
        for (long tag : settled.get()) {
            super.writeFrame(settlement(channel, method(frame), tag, requeue));
        }
    }

    private static Frame settlement(int channel, int method, long tag, int flags) throws IOException {
        var frame = new Frame(AMQP.FRAME_METHOD, channel);
        var out = frame.getOutputStream();
        out.writeInt(method);
        out.writeLong(tag);
        out.writeByte(flags);
        return frame;
    }

    /** Class and number of a frame's method, or 0 if it has none. */
    private static int method(Frame frame) {
        return Frames.type(frame) == AMQP.FRAME_METHOD
                ? ByteBuffer.wrap(frame.getPayload()).getInt()
                : 0;
    }

    private static Method read(Frame frame) throws IOException {
        return AMQImpl.readMethodFrom(new DataInputStream(new ByteArrayInputStream(frame.getPayload())));
    }
}
