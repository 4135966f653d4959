package dev.warren.system.restore;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.local.errors.LocalException;
import dev.warren.system.replay.StoredMessage;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The queues in which services receive events. Those of listeners belong to other teams, and are not among them. */
final class EventQueues {

    private static final int AT_ONCE = 256;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Channel channel;
    private final List<String> names;
    private long unconfirmed;

    EventQueues(Channel channel, List<String> allQueues) throws IOException {
        this.channel = channel;
        names = allQueues.stream()
                .filter(it -> it.matches(".+\\.events(\\.dead)?"))
                .toList();
        channel.confirmSelect();
    }

    static String serviceOf(String queue) {
        return queue.replaceFirst("\\.(handler\\..+\\.)?events(\\.dead)?$", "");
    }

    /** Asks each queue, because the numbers of the management API are some seconds old. */
    List<String> consumed() throws IOException {
        var consumed = new ArrayList<String>();
        for (String queue : names) {
            if (channel.consumerCount(queue) > 0) {
                consumed.add(queue);
            }
        }
        return consumed;
    }

    Map<String, Long> depths() throws IOException {
        var depths = new LinkedHashMap<String, Long>();
        for (String queue : names) {
            depths.put(queue, channel.messageCount(queue));
        }
        depths.values().removeIf(it -> it == 0);
        return depths;
    }

    void append(String queue, BasicProperties properties, byte[] body)
            throws IOException, InterruptedException, TimeoutException {
        channel.basicPublish("", queue, properties, body);
        if (++unconfirmed == AT_ONCE) {
            awaitConfirms();
        }
    }

    void awaitConfirms() throws InterruptedException, TimeoutException {
        unconfirmed = 0;
        if (!channel.waitForConfirms(TIMEOUT.toMillis())) {
            throw new LocalException(
                    "NOT_CONFIRMED",
                    "the broker refused a message, probably because a service's queue is full. Raise max-length-bytes"
                            + " in that queue's policy, and repeat this command.");
        }
    }

    /**
     * Takes the first messages of a queue, and appends those that are not lost work. A purge would also remove the
     * events that the journal does not keep. A failure can only duplicate a message.
     *
     * @return the number of removed messages
     */
    long filter(String queue, long count, LostWork lost)
            throws IOException, InterruptedException, TimeoutException, SQLException {
        var arrived = new LinkedBlockingQueue<Delivery>();
        long removed = 0;
        // A queue with a single active consumer does not support basic.get. Closing returns what was prefetched.
        try (Channel reading = channel.getConnection().createChannel()) {
            reading.basicQos((int) Math.min(count, AT_ONCE));
            reading.basicConsume(queue, (tag, delivery) -> arrived.add(delivery), tag -> {});
            for (long taken = 1; taken <= count; taken++) {
                Delivery next = arrived.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                if (next == null) {
                    throw new LocalException(
                            "NOT_REACHED",
                            "the queue %s has stopped delivering. Repeat this command.".formatted(queue));
                }
                if (lost.includes(new StoredMessage(next.getProperties(), next.getBody()), queue)) {
                    removed++;
                } else {
                    append(queue, withoutDeliveryCount(next.getProperties()), next.getBody());
                }
                if (taken % AT_ONCE == 0 || taken == count) {
                    awaitConfirms();
                    reading.basicAck(next.getEnvelope().getDeliveryTag(), true);
                }
            }
        }
        return removed;
    }

    private static BasicProperties withoutDeliveryCount(BasicProperties properties) {
        var headers = new HashMap<>(Headers.of(properties));
        headers.remove("x-delivery-count");
        // The broker accepts only the publishing user's own name.
        return properties.builder().headers(headers).userId(null).build();
    }

    void purge(String queue) throws IOException {
        channel.queuePurge(queue);
    }
}
