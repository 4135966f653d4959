package dev.warren.extras.streams;

import dev.warren.extras.streams.StreamType.End;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One side of an open stream. Parts arrive in order and once, or the stream fails. Parts are not stored or resent, so a
 * crash of either side ends the stream. Flow control limits the parts in transit to what the receiver can buffer (32 in
 * this library), so a slow receiver delays only its own sender. One thread may send while another receives.
 *
 * <p>A blocking call throws {@link RequestException} if it times out, the other side fails, or the broker connection is
 * lost. It throws {@link CancellationException} if either side has closed the stream.
 *
 * @param <I> the type of the parts received
 * @param <O> the type of the parts sent
 * @since 0.1.0
 */
public final class Conversation<I, O> implements AutoCloseable {

    /** Parts that may wait for a reader. */
    static final int WINDOW = 32;

    private static final byte[] NOTHING = {};

    /** The {@code type} of a message. */
    enum Kind {
        PART,
        CREDIT,
        END,
        CANCEL,
        PROBLEM
    }

    /** The way to the other side. */
    interface Wire {

        /** @param count of parts: granted, or left out before this message */
        void send(End to, Kind kind, long count, byte[] body);
    }

    record Refusal(Reason code, String detail) {}

    private final Class<I> type;
    private final Formats formats;
    private final Duration patience;
    private final Wire wire;
    private final Runnable closed;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Queue<Delivery> arrived = new ArrayDeque<>();
    private volatile @Nullable End peer;
    private volatile @Nullable RuntimeException failure;
    private final AtomicLong credit = new AtomicLong();
    private long leftOut;
    private boolean isFinished;
    private long taken;
    private long missed;
    private boolean hasAll;

    Conversation(Class<I> type, Formats formats, Duration patience, Wire wire, Runnable closed) {
        this.type = type;
        this.formats = formats;
        this.patience = patience;
        this.wire = wire;
        this.closed = closed;
    }

    void connect(End other) {
        peer = other;
        credit.addAndGet(other.credit());
    }

    boolean isWith(@Nullable String id) {
        return peer != null && peer.id().equals(id);
    }

    /**
     * Sends a part. Blocks while the receiver's buffer is full, up to the stream's timeout. Does not wait for delivery.
     *
     * @throws IllegalStateException if {@link #finish} was called
     */
    public void send(O part) throws InterruptedException {
        await("accepted by the receiver", () -> credit.get() > 0 ? part : null);
        offer(part);
    }

    /**
     * Sends a part without waiting for buffer space. If the receiver's buffer is full, the part is dropped and is
     * counted in the receiver's {@link #missed}.
     *
     * @return true if the part was sent, false if it was dropped
     * @throws IllegalStateException if {@link #finish} was called
     */
    public boolean offer(O part) {
        if (failure != null) {
            throw failure;
        }
        if (isFinished) {
            throw new IllegalStateException("Cannot send a part after finish() was called");
        }
        if (credit.get() <= 0) {
            leftOut++;
            return false;
        }
        tell(Kind.PART, leftOut, formats.write(Objects.requireNonNull(peer).format(), part));
        credit.decrementAndGet();
        leftOut = 0;
        return true;
    }

    /** Signals that this side will send no more parts. The other side can still send. Further calls have no effect. */
    public void finish() {
        if (!isFinished && failure == null) {
            isFinished = true;
            tell(Kind.END, leftOut, NOTHING);
        }
    }

    /**
     * Returns the next part, blocking up to the stream's timeout. Parts that arrived before a failure are returned
     * before the failure is thrown.
     *
     * @return the part, or empty once the other side has called {@link #finish}
     */
    public Optional<I> receive() throws InterruptedException {
        if (hasAll) {
            return Optional.empty();
        }
        Delivery next = await("received", arrived::poll);
        missed += count(next);
        hasAll = Kind.END.name().equals(next.properties().getType());
        if (hasAll) {
            return Optional.empty();
        }
        if (++taken % (WINDOW / 2) == 0 && failure == null) {
            tell(Kind.CREDIT, WINDOW / 2, NOTHING);
        }
        return Optional.of(read(next, type));
    }

    /** Returns how many parts the sender dropped in {@link #offer}, up to the last part or end of stream received. */
    public long missed() {
        return missed;
    }

    /** What has come before a failure is still given. */
    private <T> T await(String what, Supplier<@Nullable T> wanted) throws InterruptedException {
        lock.lock();
        try {
            for (long left = patience.toNanos(); ; left = changed.awaitNanos(left)) {
                T there = wanted.get();
                if (there != null) {
                    return there;
                }
                if (failure != null) {
                    throw failure;
                }
                if (left <= 0) {
                    throw new RequestException(
                            Reason.TIMED_OUT, "No part was %s within %s ms".formatted(what, patience.toMillis()));
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** On the connection's thread: never waits. */
    void take(Delivery message) {
        lock.lock();
        try {
            switch (String.valueOf(message.properties().getType())) {
                case "PART", "END" -> {
                    if (arrived.size() > WINDOW) {
                        throw new RequestException(Reason.BAD_REQUEST, "The sender exceeded its flow control credit");
                    }
                    if (failure == null) {
                        arrived.add(message);
                    }
                }
                case "CREDIT" -> credit.addAndGet(count(message));
                case "CANCEL" -> fail(new CancellationException("The other side closed the stream"));
                case "PROBLEM" -> {
                    Refusal why = read(message, Refusal.class);
                    fail(new RequestException(
                            Objects.requireNonNullElse(why.code(), Reason.FAILED), String.valueOf(why.detail())));
                }
                default ->
                    throw new RequestException(
                            Reason.BAD_REQUEST,
                            "The type of a stream message must be one of " + List.of(Kind.values()));
            }
            changed.signalAll();
        } catch (RequestException e) {
            fail(e);
        } finally {
            lock.unlock();
        }
    }

    void fail(RuntimeException why) {
        lock.lock();
        try {
            failure = failure == null ? why : failure;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void refuse(RequestException why) {
        tell(Kind.PROBLEM, 0, formats.write(Format.JSON, why.problem()));
    }

    private void tell(Kind kind, long count, byte[] body) {
        if (peer != null) {
            wire.send(peer, kind, count, body);
        }
    }

    private static long count(Delivery message) {
        return Headers.of(message.properties()).get("count") instanceof Number it ? it.longValue() : 0;
    }

    private <T> T read(Delivery message, Class<T> as) {
        try {
            return formats.read(
                    Format.of(message.properties().getContentType()).orElse(Format.JSON), message.body(), as);
        } catch (Formats.UnreadableBodyException e) {
            throw new RequestException(Reason.BAD_REQUEST, "A stream part " + e.getMessage());
        }
    }

    /**
     * Closes this side and cancels further sending by the other side. The other side can still read the parts that were
     * already sent to it.
     */
    @Override
    public void close() {
        closed.run();
        if (!(failure instanceof CancellationException)) {
            fail(new CancellationException("The stream is closed"));
            tell(Kind.CANCEL, 0, NOTHING);
        }
    }
}
