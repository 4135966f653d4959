package dev.warren.internal.amqp;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The broker's reply about an exchange or a queue that an administrator declares.
 *
 * <p>Since RabbitMQ 4.2.6, the broker replies only to a user with a permission on it. A refusal does not show whether
 * it exists, so a missing one is noticed when it is used.
 *
 * @param why the broker's reply text, unless it exists
 */
public record DeclareResult(Outcome outcome, @Nullable String why) {

    public enum Outcome {
        THERE,
        MISSING,
        HIDDEN
    }

    private interface Look {
        void on(Channel channel) throws IOException;
    }

    /** Blocks until the broker has answered. */
    public static DeclareResult ofQueue(Connection connection, String queue) throws IOException {
        return of(connection, channel -> channel.queueDeclarePassive(queue));
    }

    /** Blocks until the broker has answered. */
    public static DeclareResult ofExchange(Connection connection, String exchange) throws IOException {
        return of(connection, channel -> channel.exchangeDeclarePassive(exchange));
    }

    /** On a channel of its own: the broker closes the channel when the answer is no. */
    private static DeclareResult of(Connection connection, Look look) throws IOException {
        Channel channel = ReconnectingConnection.channel(connection);
        try {
            look.on(channel);
            channel.close();
            return new DeclareResult(Outcome.THERE, null);
        } catch (IOException | TimeoutException e) {
            channel.abort();
            if (!connection.isOpen()) {
                throw new IOException("the connection is closed", e);
            }
            return new DeclareResult(
                    BrokerFailures.isMissingRight(e) ? Outcome.HIDDEN : Outcome.MISSING, BrokerFailures.describe(e));
        }
    }
}
