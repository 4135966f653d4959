package dev.warren.messaging.broker;

import static org.apiguardian.api.API.Status.INTERNAL;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import org.apiguardian.api.API;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A message as it was delivered, and the channel on which it is to be acknowledged. */
@API(status = INTERNAL)
public record Delivery(Channel channel, Envelope envelope, BasicProperties properties, byte[] body) {

    private static final Logger log = LoggerFactory.getLogger(Delivery.class);

    public long tag() {
        return envelope.getDeliveryTag();
    }

    /** Acknowledges it alone. Where its channel is gone it comes again. */
    public void acknowledge() {
        try {
            channel.basicAck(tag(), false);
        } catch (IOException | ShutdownSignalException e) {
            log.debug("not acknowledged, the channel is gone: {}", e.getMessage());
        }
    }
}
