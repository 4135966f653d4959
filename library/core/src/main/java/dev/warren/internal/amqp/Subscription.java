package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The engine's one consumer: of a queue or a stream on one channel, until it is cancelled or gone. It is not renewed. Thread-safe. */
public final class Subscription {

    /** The broker gives no reason. */
    static final String CANCELLED = "the broker cancelled the consumer";

    private final Channel channel;
    private final String tag;
    private final CompletableFuture<String> gone = new CompletableFuture<>();
    private final CompletableFuture<String> drained = new CompletableFuture<>();

    /**
     * Blocks until the broker has registered it.
     *
     * @param prefetch deliveries that may be unacknowledged at a time; 0 if none is acknowledged
     * @param receiver takes each delivery, in order, on the connection's thread; must not block
     */
    public Subscription(
            Channel channel, String queue, int prefetch, Map<String, Object> arguments, Consumer<Delivery> receiver)
            throws IOException {
        this.channel = channel;
        // A tag of its own for every registration: a reused one can stall a quorum queue before RabbitMQ 3.11.23.
        this.tag = queue + "-" + UUID.randomUUID();
        channel.basicQos(prefetch);
        var callbacks = new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String consumer, Envelope envelope, BasicProperties properties, byte[] body) {
                if (consumer.equals(tag)) {
                    receiver.accept(new Delivery(channel, envelope, properties, body));
                }
            }

            @Override
            public void handleCancelOk(String consumer) {
                drained.complete("cancelled");
            }

            @Override
            public void handleCancel(String consumer) {
                gone.complete(CANCELLED);
            }

            @Override
            public void handleShutdownSignal(String consumer, ShutdownSignalException cause) {
                gone.complete(BrokerFailures.describe(cause));
            }
        };
        if (arguments.containsKey("x-stream-offset")) {
            // A stream can deliver while the client does not know the tag, and the client would close the connection.
            channel.setDefaultConsumer(callbacks);
        }
        channel.basicConsume(queue, prefetch == 0, tag, false, false, arguments, callbacks);
    }

    /** Returns the queue that a subscription's consumer tag names. */
    public static String queueOf(String consumerTag) {
        return consumerTag.replaceFirst("-[-0-9a-f]{36}$", "");
    }

    /** Completes with the reason when the broker or the network has ended it. */
    public CompletableFuture<String> gone() {
        return gone;
    }

    /** @throws IOException with the reason if it is gone */
    public void requireAlive() throws IOException {
        if (gone.isDone()) {
            throw new IOException(gone.join());
        }
    }

    /** Ends it. The result completes when no further delivery will come: those on their way are dispatched before the broker's answer. */
    public CompletableFuture<?> cancel() throws IOException {
        channel.basicCancel(tag);
        return CompletableFuture.anyOf(drained, gone);
    }
}
