package dev.warren.internal.journal;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.amqp.Subscription;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Reads a fixed part of the journal once, on the caller's thread and in bounded memory. Not thread-safe. */
public final class JournalScan implements AutoCloseable {

    public static final String OFFSET = "x-stream-offset";

    private static final int PREFETCH = 500;

    /** A stream delivers whole chunks, even beyond the prefetch. The entries of a chunk are counted in two bytes. */
    static final int LARGEST_CHUNK = 65_535;

    private static final Duration FIRST_ENTRY = Duration.ofSeconds(2);
    private static final Duration NEXT_ENTRY = Duration.ofSeconds(30);

    private final Cursor cursor;
    private final long end;
    private long offset = -1;

    /**
     * @param start an offset, or the {@link Instant} at which the first entry reached the broker
     * @param end the result of {@link #end}, which must not be negative
     */
    public JournalScan(Connection broker, Object start, long end) throws IOException {
        this(broker, start, end, PREFETCH);
    }

    /** @param prefetch how many entries the broker sends ahead, which are wasted if the scan is closed early */
    public JournalScan(Connection broker, Object start, long end, int prefetch) throws IOException {
        cursor = new Cursor(broker, start instanceof Instant time ? Date.from(time) : start, prefetch);
        this.end = end;
    }

    /** Returns the last offset, or -1 if the journal is empty. */
    public static long end(Connection broker) throws IOException, InterruptedException {
        Channel channel = ReconnectingConnection.channel(broker);
        try {
            var end = new AtomicLong(-1);
            var arrived = new CompletableFuture<Boolean>();
            var last = new Subscription(channel, Definitions.JOURNAL, LARGEST_CHUNK, Map.of(OFFSET, "last"), it -> {
                end.set(offset(it));
                arrived.complete(true);
                Cursor.makeRoom(it);
            });
            Waits.happens(arrived, FIRST_ENTRY);
            // The broker sends the whole last chunk before it confirms the cancellation.
            boolean isCancelled = Waits.happens(last.cancel(), NEXT_ENTRY);
            last.requireAlive();
            if (!isCancelled || (end.get() < 0 && channel.messageCount(Definitions.JOURNAL) > 0)) {
                throw new IOException("the broker did not deliver the last entry of the journal");
            }
            return end.get();
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    /** Returns the first offset that the journal still has. It must not be empty. */
    public static long first(Connection broker) throws IOException, InterruptedException {
        try (var oldest = new Cursor(broker, "first", 1)) {
            return offset(next(oldest));
        }
    }

    public static long offset(Delivery entry) {
        return ((Number) Objects.requireNonNull(
                        Headers.of(entry.properties()).get(OFFSET), "A journal entry has no stream offset header"))
                .longValue();
    }

    /** Returns the next entry, or null after the last. */
    public @Nullable Delivery next() throws IOException, InterruptedException {
        if (offset >= end) {
            return null;
        }
        Delivery entry = offset < 0 ? cursor.nextDelivery(FIRST_ENTRY) : null;
        if (entry == null && offset < 0 && cursor.isBehindEnd()) {
            offset = end;
            return null;
        }
        entry = entry == null ? next(cursor) : entry;
        offset = offset(entry);
        return offset <= end ? entry : null;
    }

    private static Delivery next(Cursor cursor) throws IOException, InterruptedException {
        Delivery entry = cursor.nextDelivery(NEXT_ENTRY);
        if (entry == null) {
            throw new IOException("the broker has delivered no entry for %s s".formatted(NEXT_ENTRY.toSeconds()));
        }
        return entry;
    }

    @Override
    public void close() throws IOException {
        cursor.close();
    }
}
