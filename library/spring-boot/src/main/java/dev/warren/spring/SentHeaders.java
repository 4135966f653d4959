package dev.warren.spring;

import com.rabbitmq.client.Envelope;
import dev.warren.internal.codec.ForeignMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.support.DefaultMessagePropertiesConverter;
import org.springframework.amqp.rabbit.support.MessagePropertiesConverter;
import org.springframework.amqp.support.AmqpHeaderMapper;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.amqp.support.SimpleAmqpHeaderMapper;

/** The properties and headers of a message from an existing queue, in the form that Spring AMQP gives them. */
final class SentHeaders {
    private static final MessagePropertiesConverter PROPERTIES = new DefaultMessagePropertiesConverter();
    private static final AmqpHeaderMapper HEADERS = new SimpleAmqpHeaderMapper();
    private static final Set<String> OF_THE_DELIVERY = Set.of(AmqpHeaders.DELIVERY_TAG, AmqpHeaders.REDELIVERED);

    private SentHeaders() {}

    static MessageProperties properties(ForeignMessage message) {
        var envelope = new Envelope(0, false, "", message.routingKey());
        MessageProperties properties = PROPERTIES.toMessageProperties(message.properties(), envelope, "UTF-8");
        // Without a priority, Spring AMQP 4.0.0 maps no header.
        properties.setPriority(Objects.requireNonNullElse(properties.getPriority(), 0));
        properties.setConsumerQueue(message.queue());
        return properties;
    }

    static Map<String, Object> of(ForeignMessage message) {
        var headers = new HashMap<String, Object>(HEADERS.toHeaders(properties(message)));
        headers.keySet().removeIf(it -> it.startsWith("warren-") || OF_THE_DELIVERY.contains(it));
        return headers;
    }
}
