package dev.warren.internal.recovery;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.DeclareResult;
import dev.warren.internal.amqp.ReconnectingConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Shows that a queue was deleted, even if it was created again while the service was stopped. Each queue is bound to an
 * auto-delete exchange that carries no messages, and the broker deletes that exchange together with the queue.
 */
record QueueWitnesses(Connection broker, String service) {

    /** Returns those of the queues that have their witness. */
    Set<String> find(Collection<String> queues) throws IOException {
        var found = new HashSet<String>();
        for (String queue : queues) {
            if (MarkerQueue.isPresent(DeclareResult.ofExchange(broker, exchange(queue)))) {
                found.add(queue);
            }
        }
        return found;
    }

    /** Returns false if the broker user may not bind the queue. */
    boolean create(String queue) throws IOException {
        Channel channel = ReconnectingConnection.channel(broker);
        try {
            channel.exchangeDeclare(exchange(queue), "fanout", true, /* autoDelete= */ true, Map.of());
            channel.queueBind(queue, exchange(queue), "");
            return true;
        } catch (IOException e) {
            // An exchange that was never bound would never be deleted.
            deleteIfUnbound(queue);
            if (BrokerFailures.isMissingRight(e)) {
                return false;
            }
            throw e;
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    private void deleteIfUnbound(String queue) throws IOException {
        Channel channel = ReconnectingConnection.channel(broker);
        try {
            channel.exchangeDelete(exchange(queue), /* ifUnused= */ true);
        } catch (IOException e) {
            if (BrokerFailures.refusal(channel.getCloseReason()) != AMQP.PRECONDITION_FAILED) {
                throw e;
            }
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    /** The queue's own name could make it too long. */
    private String exchange(String queue) {
        return MarkerQueue.name(service) + "." + UUID.nameUUIDFromBytes(queue.getBytes(StandardCharsets.UTF_8));
    }
}
