package dev.warren.internal.runtime;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.ReconnectingConnection;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;

/**
 * Asks the broker what its user may do, without any effect. Only an administrator can list permissions, but RabbitMQ
 * checks the permission for an operation before its arguments. So each probe is invalid, changes nothing or is rolled
 * back.
 */
record Probes(Connection connection) {
    private static final int CLOSE_MILLIS = 2_000;

    /** @param code with which the broker closed the channel; 0 if it did not */
    record Reply(int code, String text) {
        boolean isRefused() {
            return code == AMQP.ACCESS_REFUSED;
        }

        /** Topic permissions depend on the routing key, which a probe may have made up. */
        boolean isRefusedForKey() {
            return isRefused() && text.contains("access to topic");
        }

        boolean isMissing() {
            return code == AMQP.NOT_FOUND;
        }
    }

    private interface Probe {
        void on(Channel channel) throws IOException;
    }

    Reply findQueue(String queue) throws IOException {
        return send(it -> it.queueDeclarePassive(queue));
    }

    Reply findExchange(String exchange) throws IOException {
        return send(it -> it.exchangeDeclarePassive(exchange));
    }

    Reply declareQueue(String queue) throws IOException {
        return send(it -> it.queueDeclare(queue, true, false, false, Map.of("x-message-ttl", "warren-check")));
    }

    Reply declareExchange(String exchange) throws IOException {
        return send(it -> it.exchangeDeclare(exchange, "direct", true, false, Map.of("alternate-exchange", 0)));
    }

    Reply consume(String queue) throws IOException {
        return send(it -> it.basicConsume(queue, false, Map.of("x-priority", "warren-check"), new DefaultConsumer(it)));
    }

    /** Removing a binding that does not exist needs the same permissions as adding one. */
    Reply bind(String queue, String exchange) throws IOException {
        return send(it -> it.queueUnbind(queue, exchange, "warren-check-" + UUID.randomUUID()));
    }

    Reply publish(String exchange, String routingKey) throws IOException {
        return send(it -> {
            it.txSelect();
            it.basicPublish(exchange, routingKey, null, new byte[0]);
            it.txRollback();
        });
    }

    private Reply send(Probe probe) throws IOException {
        Channel channel = ReconnectingConnection.channel(connection);
        try {
            probe.on(channel);
        } catch (IOException | ShutdownSignalException e) {
            var closed = channel.getCloseReason();
            if (closed != null && closed.getReason() instanceof AMQP.Channel.Close close) {
                return new Reply(close.getReplyCode(), close.getReplyText());
            }
            throw e;
        }
        ReconnectingConnection.abort(channel);
        return new Reply(0, "");
    }

    void close() {
        connection.abort(CLOSE_MILLIS);
    }
}
