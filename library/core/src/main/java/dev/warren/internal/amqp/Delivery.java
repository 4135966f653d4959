package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A message as it was delivered, and the channel on which it is to be acknowledged. */
public record Delivery(Channel channel, Envelope envelope, BasicProperties properties, byte[] body) {

    private static final Logger log = LoggerFactory.getLogger(Delivery.class);

    public Delivery {
        properties = ShortStrings.fitted(properties);
    }

    /** Returns a delivery for a message that was read from a table. It has no channel and cannot be acknowledged. */
    public static Delivery stored(BasicProperties properties, byte[] body) {
        var none = (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(), new Class<?>[] {Channel.class}, (channel, method, arguments) -> {
                    throw new UnsupportedOperationException(
                            "Internal error: a message that was read from the database has no AMQP channel");
                });
        return new Delivery(none, new Envelope(0, false, "", ""), properties, body);
    }

    public long tag() {
        return envelope.getDeliveryTag();
    }

    public Delivery with(BasicProperties other) {
        return new Delivery(channel, envelope, other, body);
    }

    /** Acknowledges it alone. Where its channel is gone it comes again. */
    public void acknowledge() {
        try {
            channel.basicAck(tag(), false);
        } catch (IOException | ShutdownSignalException e) {
            log.debug(
                    "Could not acknowledge a message because the channel is closed; it will be redelivered: {}",
                    e.getMessage());
        }
    }
}
