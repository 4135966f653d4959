package dev.warren.extras.streams;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.extras.streams.StreamType.End;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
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
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One side of a stream. Parts arrive in order and once, or the stream fails: nothing is stored or repeated. No more parts are under way than their
 * reader has room for, so a slow one holds up its own sender and nobody else. One thread may send while another receives.
 *
 * <p>A call that waits throws a {@link RequestException} when it has waited for too long, the other side has failed, or the connection is lost,
 * and a {@link CancellationException} when either side has closed the stream.
 *
 * @param <I> what is received
 * @param <O> what is sent
 */
@API(status = STABLE)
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

    /** Sends a part; blocks while the reader has no room. */
    public void send(O part) throws InterruptedException {
        await("taken", () -> credit.get() > 0 ? part : null);
        offer(part);
    }

    /** Sends a part if the reader has room; if not, it is left out, and the reader is told how many it has {@link #missed}. */
    public boolean offer(O part) {
        if (failure != null) {
            throw failure;
        }
        if (isFinished) {
            throw new IllegalStateException("nothing can be sent after finish()");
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

    /** Tells the other side that no more parts will come. It may go on sending. */
    public void finish() {
        if (!isFinished && failure == null) {
            isFinished = true;
            tell(Kind.END, leftOut, NOTHING);
        }
    }

    /** Blocks until the next part; empty once the other side has finished. */
    public Optional<I> receive() throws InterruptedException {
        if (hasAll) {
            return Optional.empty();
        }
        Delivery next = await("sent", arrived::poll);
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

    /** How many parts were left out before what was received so far. */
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
                            Reason.TIMED_OUT, "no part was %s within %s ms".formatted(what, patience.toMillis()));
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
                        throw new RequestException(
                                Reason.BAD_REQUEST, "more parts were sent than there was credit for");
                    }
                    if (failure == null) {
                        arrived.add(message);
                    }
                }
                case "CREDIT" -> credit.addAndGet(count(message));
                case "CANCEL" -> fail(new CancellationException("the other side has closed the stream"));
                case "PROBLEM" -> {
                    Refusal why = read(message, Refusal.class);
                    fail(new RequestException(
                            Objects.requireNonNullElse(why.code(), Reason.FAILED), String.valueOf(why.detail())));
                }
                default ->
                    throw new RequestException(
                            Reason.BAD_REQUEST, "the type of a message must be one of " + List.of(Kind.values()));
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
            throw new RequestException(Reason.BAD_REQUEST, "a part " + e.getMessage());
        }
    }

    /** Cancels what the other side still sends. What it was sent it can read to the end. */
    @Override
    public void close() {
        closed.run();
        if (!(failure instanceof CancellationException)) {
            fail(new CancellationException("the stream is closed"));
            tell(Kind.CANCEL, 0, NOTHING);
        }
    }
}
