package dev.warren.system.restore;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.QueueRewriter;
import dev.warren.internal.consume.QueueRewriter.NotConfirmedException;
import dev.warren.local.errors.LocalException;
import dev.warren.system.replay.StoredMessage;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** The queues in which services receive events. Those of listeners belong to other teams, and are not among them. */
final class EventQueues {

    private final Channel channel;
    private final List<String> names;
    private final QueueRewriter rewriter;

    EventQueues(Channel channel, List<String> allQueues) throws IOException {
        this.channel = channel;
        names = allQueues.stream()
                .filter(it -> it.matches(".+\\.events(\\.dead)?"))
                .toList();
        rewriter = new QueueRewriter(channel.getConnection(), "");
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
        try {
            rewriter.append(queue, properties, body);
        } catch (NotConfirmedException e) {
            throw notConfirmed(e);
        }
    }

    void awaitConfirms() throws InterruptedException, TimeoutException {
        try {
            rewriter.awaitConfirms();
        } catch (NotConfirmedException e) {
            throw notConfirmed(e);
        }
    }

    /** Moves the first messages of a queue to its end, and returns how many it has removed as lost work. */
    long filter(String queue, long count, LostWork lost) throws IOException, InterruptedException, SQLException {
        try {
            return rewriter.filter(
                    queue,
                    count,
                    it -> lost.includes(new StoredMessage(it.properties(), it.body()), queue)
                            ? Optional.empty()
                            : Optional.of(withoutDeliveryCount(it.properties())));
        } catch (NotConfirmedException e) {
            throw notConfirmed(e);
        } catch (TimeoutException e) {
            throw new LocalException(
                    "NOT_REACHED", "the queue %s has stopped responding. Repeat this command.".formatted(queue), e);
        }
    }

    private static LocalException notConfirmed(NotConfirmedException e) {
        return new LocalException(
                "NOT_CONFIRMED",
                e.getMessage() + ". Raise max-length-bytes in that queue's policy, and repeat this command.",
                e);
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
