package dev.warren.internal.decider;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.OpenDeliveries.Position;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the broker what waits in a queue that this instance consumes. Blocks. For one thread. */
final class QueueProbe {

    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    /** Each refusal closes a channel, and adds an error to the broker's log. */
    private static final Duration AFTER_REFUSAL = Duration.ofHours(1);

    /** @param consumers includes a cancelled one for as long as it has unacknowledged messages */
    record Depth(long ready, int consumers) {}

    private final int prefetch;
    private final Map<String, Long> refusedAt = new HashMap<>();
    private @Nullable Channel channel;

    QueueProbe(int prefetch) {
        this.prefetch = prefetch;
    }

    /** When this returns, the consumer has received the messages that the broker had assigned to it. */
    Depth depth(String queue, Position consumer) throws IOException {
        Depth depth = ask(queue, consumer);
        // This changes nothing, but its reply follows the deliveries that are on their way.
        consumer.channel().rpc(new AMQP.Channel.Flow.Builder().active(true).build());
        return depth;
    }

    /** Closes the probe's channel until it is needed again. */
    void rest() {
        if (channel != null) {
            ReconnectingConnection.abort(channel);
            channel = null;
        }
    }

    private Depth ask(String queue, Position consumer) throws IOException {
        Long refused = refusedAt.get(queue);
        if (refused == null || System.nanoTime() - refused > AFTER_REFUSAL.toNanos()) {
            try {
                // Not on the consumer's channel, which a refusal would close.
                if (channel == null || !channel.isOpen()) {
                    channel = ReconnectingConnection.channel(consumer.channel().getConnection());
                }
                var reply = channel.queueDeclarePassive(queue);
                return new Depth(reply.getMessageCount(), reply.getConsumerCount());
            } catch (IOException e) {
                if (!BrokerFailures.isMissingRight(e)) {
                    throw e;
                }
                refusedAt.put(queue, System.nanoTime());
                log.warn(
                        "The broker does not report the depth of queue {}, so a deadline can overtake its messages: {}."
                                + " If the permissions are correct, upgrade RabbitMQ 4.2.6 or 4.3.0",
                        queue,
                        BrokerFailures.reply(e));
            }
        }
        // A busy consumer is then the only sign of a backlog.
        return new Depth(consumer.open() > prefetch / 2 ? Integer.MAX_VALUE : 0, 1);
    }
}
