package dev.warren.internal.consume;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.MessageSize;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges deliveries that finish in any order. Several share one frame, because a quorum queue writes each frame to
 * its log on disk. After a crash, the inbox skips those that were finished but not acknowledged. Thread-safe.
 */
final class Acknowledgements {
    private static final Logger log = LoggerFactory.getLogger(Acknowledgements.class);
    private static final Duration SOON = Duration.ofMillis(5);
    private static final Duration LAZILY = Duration.ofMillis(300);

    /** Below this, a consumer would sit idle while its acknowledgements wait. */
    private static final int SMALL_PREFETCH = 64;

    private final Background background;
    private final int prefetch;
    private final Map<Channel, Tags> channels = new ConcurrentHashMap<>();
    private final Set<Duration> scheduled = ConcurrentHashMap.newKeySet();
    private final AtomicInteger unsent = new AtomicInteger();

    Acknowledgements(Background background, int prefetch) {
        this.background = background;
        this.prefetch = prefetch;
    }

    /**
     * Registers a delivery. Call it for every delivery of a channel, in their order.
     *
     * @param inOrder whether nothing may be acknowledged before the deliveries ahead of it, as for a stream
     */
    void expect(Delivery delivery, boolean inOrder) {
        channels.computeIfAbsent(delivery.channel(), channel -> new Tags(inOrder))
                .open(delivery.tag());
    }

    int unfinished(Channel channel) {
        Tags tags = channels.get(channel);
        return tags == null ? 0 : tags.unfinished();
    }

    void finish(Delivery delivery) {
        finish(delivery, () -> {});
    }

    /** @param acknowledged called once the acknowledgement is sent */
    void finish(Delivery delivery, Runnable acknowledged) {
        finish(delivery, acknowledged, SOON);
    }

    /** The broker must never wait for an acknowledgement before it delivers more, and a large message holds back the next. */
    void finishLazily(Delivery delivery) {
        boolean isUrgent = unsent.incrementAndGet() >= prefetch / 8 || delivery.body().length > MessageSize.SMALL;
        finish(delivery, () -> {}, isUrgent ? SOON : LAZILY);
    }

    private void finish(Delivery delivery, Runnable acknowledged, Duration delay) {
        Tags tags = channels.get(delivery.channel());
        if (tags != null) {
            tags.finish(delivery.tag(), acknowledged);
            if (scheduled.add(delay)) {
                try {
                    background.schedule(
                            () -> {
                                scheduled.remove(delay);
                                send();
                            },
                            prefetch < SMALL_PREFETCH ? Duration.ZERO : delay);
                } catch (OutOfMemoryError e) {
                    // Otherwise no later acknowledgement would be scheduled.
                    scheduled.remove(delay);
                    throw e;
                }
            }
        }
    }

    /** Returns a delivery to its queue. */
    synchronized void requeue(Delivery delivery) {
        try {
            delivery.channel().basicNack(delivery.tag(), false, true);
        } catch (IOException | ShutdownSignalException e) {
            log.debug(
                    "The AMQP channel is closed, so the broker requeues the unacknowledged message: {}",
                    e.getMessage());
        }
        Tags tags = channels.get(delivery.channel());
        if (tags != null) {
            tags.forget(delivery.tag());
        }
    }

    /** Sends what is finished. Synchronized, because the broker closes a channel that acknowledges a tag twice. */
    synchronized void send() {
        unsent.set(0);
        channels.keySet().removeIf(channel -> !channel.isOpen());
        channels.forEach((channel, tags) -> {
            Finished finished = tags.takeFinished();
            try {
                if (!finished.prefix().isEmpty()) {
                    channel.basicAck(finished.prefix().lastKey(), true);
                }
                for (long tag : finished.others().keySet()) {
                    channel.basicAck(tag, false);
                }
                finished.prefix().values().forEach(Runnable::run);
                finished.others().values().forEach(Runnable::run);
            } catch (IOException | ShutdownSignalException e) {
                log.debug("The channel is closed; the inbox will skip the redeliveries: {}", e.getMessage());
            }
        });
    }

    /** @param prefix those with no open delivery ahead of them */
    private record Finished(NavigableMap<Long, Runnable> prefix, NavigableMap<Long, Runnable> others) {}

    private static final class Tags {

        private final boolean inOrder;
        private final NavigableSet<Long> open = new TreeSet<>();
        private final NavigableMap<Long, Runnable> finished = new TreeMap<>();

        Tags(boolean inOrder) {
            this.inOrder = inOrder;
        }

        synchronized void open(long tag) {
            open.add(tag);
        }

        synchronized int unfinished() {
            return open.size();
        }

        synchronized void forget(long tag) {
            open.remove(tag);
        }

        synchronized void finish(long tag, Runnable acknowledged) {
            if (open.remove(tag)) {
                finished.put(tag, acknowledged);
            }
        }

        synchronized Finished takeFinished() {
            var head = finished.headMap(open.isEmpty() ? Long.MAX_VALUE : open.first(), false);
            var taken = new Finished(new TreeMap<>(head), new TreeMap<>());
            head.clear();
            if (!inOrder) {
                taken.others().putAll(finished);
                finished.clear();
            }
            return taken;
        }
    }
}
