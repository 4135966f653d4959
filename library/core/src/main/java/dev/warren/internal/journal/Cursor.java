package dev.warren.internal.journal;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.amqp.Subscription;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Moves through the journal entry by entry, on a channel of its own, and takes no more from the broker than so many ahead. For one thread. */
final class Cursor implements AutoCloseable {

    private final Channel channel;
    private final int prefetch;
    private final BlockingQueue<Delivery> arrived = new LinkedBlockingQueue<>();
    private final Subscription subscription;
    private long lastTag;
    private int taken;
    private boolean wasLarge;

    /** @param from as the broker takes it: an offset, a time, {@code first} or {@code last} */
    Cursor(Connection connection, Object from, int prefetch) throws IOException {
        this.channel = ReconnectingConnection.channel(connection);
        this.prefetch = prefetch;
        try {
            subscription = new Subscription(
                    channel, Definitions.JOURNAL, prefetch, Map.of(JournalScan.OFFSET, from), arrived::add);
        } catch (IOException | ShutdownSignalException e) {
            channel.abort();
            throw e;
        }
    }

    /**
     * Waits for the next entry, and returns null if none comes in time. The caller has finished the earlier ones.
     *
     * @throws IOException if none can come any more
     */
    @Nullable
    JournalEntry next(Duration within) throws IOException, InterruptedException {
        if (arrived.isEmpty()) {
            acknowledge();
        }
        Delivery next = nextDelivery(within);
        return next == null ? null : new JournalEntry(JournalScan.offset(next), next.properties(), next.body());
    }

    /** Acknowledges a large entry that its reader does not keep. */
    static void makeRoom(Delivery entry) {
        if (isLarge(entry)) {
            entry.acknowledge();
        }
    }

    /** The headers count too, so half of the limit is left for them. */
    private static boolean isLarge(Delivery entry) {
        return entry.body().length > MessageSize.SMALL / 2;
    }

    private void acknowledge() throws IOException {
        if (taken > 0) {
            channel.basicAck(lastTag, true);
            taken = 0;
        }
    }

    /** Like {@link #next}, with the routing key. It acknowledges less often, which is faster for a long read. */
    @Nullable
    Delivery nextDelivery(Duration within) throws IOException, InterruptedException {
        // The connection has room for only a few large entries that are not acknowledged.
        if (taken >= prefetch / 2 || wasLarge) {
            acknowledge();
        }
        Delivery next = arrived.poll(within.toMillis(), TimeUnit.MILLISECONDS);
        if (next == null) {
            subscription.requireAlive();
            return null;
        }
        taken++;
        wasLarge = isLarge(next);
        lastTag = next.tag();
        return next;
    }

    /**
     * Returns whether this cursor began behind the last entry of a journal that is not empty. Silence does not show
     * that, because the broker may be slow. So a second consumer on the same channel asks for the last entry. The
     * broker serves consumers in order, so the first has its entries by the time the second has that entry and is
     * cancelled.
     */
    boolean isBehindEnd() throws IOException, InterruptedException {
        var given = new CompletableFuture<Delivery>();
        var last =
                new Subscription(channel, Definitions.JOURNAL, 1, Map.of(JournalScan.OFFSET, "last"), given::complete);
        Waits.until(CompletableFuture.anyOf(given, last.gone()));
        last.requireAlive();
        Waits.until(last.cancel());
        last.requireAlive();
        return arrived.isEmpty();
    }

    @Override
    public void close() throws IOException {
        channel.abort();
    }
}
