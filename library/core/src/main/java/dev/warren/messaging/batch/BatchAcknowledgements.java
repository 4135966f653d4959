package dev.warren.messaging.batch;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.messaging.broker.MessageSize;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges the deliveries of finished batches, several batches at a time. A quorum queue writes each acknowledgement
 * to its log on disk, which costs almost as much as a message. After a crash, the inbox skips the messages that were
 * handled but not yet acknowledged. Only on the writing thread.
 */
final class BatchAcknowledgements {

    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    private static final Duration LONGEST_DELAY = Duration.ofMillis(500);

    private final Map<Channel, Long> highest = new LinkedHashMap<>();
    private final List<Arrival.Skipped<?, ?>> skipped = new ArrayList<>();
    private final Every interval = new Every(LONGEST_DELAY);
    private final int limit;
    private int count;
    private boolean urgent;

    BatchAcknowledgements(int prefetch) {
        // The broker must never have to wait for an acknowledgement before it delivers more.
        this.limit = prefetch / 8;
    }

    /** Takes a finished batch. An empty one shows that no more deliveries are coming. */
    void add(List<? extends Arrival<?, ?>> batch) {
        urgent |= batch.isEmpty();
        for (var arrival : batch) {
            Routed routed = arrival.routed();
            if (routed != null) {
                routed.finish();
            } else if (arrival instanceof Arrival.Delivered<?, ?> delivered) {
                highest.put(delivered.delivery().channel(), delivered.delivery().tag());
                count++;
                // A large message holds back the next large one until it is acknowledged.
                urgent |= !(arrival instanceof Arrival.Event<?, ?>)
                        || delivered.delivery().body().length > MessageSize.SMALL;
                if (arrival instanceof Arrival.Skipped<?, ?> it) {
                    skipped.add(it);
                }
            }
        }
    }

    void sendIfDue(Instant now) {
        if (urgent || count >= limit || (count > 0 && interval.isDue(now))) {
            send();
        }
    }

    void send() {
        highest.forEach(this::send);
        highest.clear();
        skipped.clear();
        count = 0;
        urgent = false;
    }

    private void send(Channel channel, long tag) {
        try {
            channel.basicAck(tag, true);
            for (var arrival : skipped) {
                if (arrival.delivery().channel().equals(channel)) {
                    arrival.acknowledged().run();
                }
            }
        } catch (IOException | ShutdownSignalException e) {
            log.debug(
                    "Could not acknowledge messages because the channel is closed; they will be redelivered: {}",
                    e.getMessage());
        }
    }
}
