package dev.warren.spring;

import dev.warren.internal.codec.FrameworkHeaders;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessagePostProcessor;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.support.DefaultMessagePropertiesConverter;
import org.springframework.amqp.rabbit.support.MessagePropertiesConverter;
import org.springframework.amqp.support.converter.SimpleMessageConverter;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Gives a message for an existing exchange the headers that the application's {@link RabbitTemplate} would add: those of
 * its converter, such as {@code __TypeId__}, and those of its post-processors. Thread-safe.
 */
record TemplateHeaders(@Nullable RabbitTemplate template) implements FrameworkHeaders {
    private static final MessagePropertiesConverter PROPERTIES = new DefaultMessagePropertiesConverter();

    /** @throws IllegalStateException if there are several templates and none is primary */
    static FrameworkHeaders find(ListableBeanFactory beans) {
        String[] names = beans.getBeanNamesForType(RabbitTemplate.class);
        RabbitTemplate unique = beans.getBeanProvider(RabbitTemplate.class).getIfUnique();
        if (unique == null && names.length > 1) {
            throw new IllegalStateException("""
                    Events for existing exchanges get the headers of the application's RabbitTemplate, but none of the \
                    beans %s is primary. Mark one with @Primary""".formatted(List.of(names)));
        }
        return new TemplateHeaders(unique);
    }

    /** @throws IllegalArgumentException if a post-processor changes anything that Warren cannot send */
    @Override
    public Map<String, Object> of(Object event, String exchange, String routingKey, byte[] body) {
        if (template == null) {
            return Map.of();
        }
        var converter = template.getMessageConverter();
        // The default converter adds no header, and would use Java serialization.
        MessageProperties properties = converter.getClass() == SimpleMessageConverter.class
                ? new MessageProperties()
                : converter.toMessage(event, new MessageProperties()).getMessageProperties();
        properties.setContentType(MessageProperties.CONTENT_TYPE_JSON);
        List<Object> before = fixedProperties(properties);
        var sent = new Message(body.clone(), properties);
        Collection<MessagePostProcessor> processors =
                Objects.requireNonNullElse(template.getBeforePublishPostProcessors(), List.of());
        for (MessagePostProcessor processor : processors) {
            sent = processor.postProcessMessage(sent, null, exchange, routingKey);
        }
        boolean hasSameBody = Arrays.equals(sent.getBody(), body);
        if (!hasSameBody || !before.equals(fixedProperties(sent.getMessageProperties()))) {
            throw new IllegalArgumentException("""
                    A post-processor of the RabbitTemplate changes the %s of %s, but Warren can send only its headers. \
                    If the consumers need that change, keep sending this class with the RabbitTemplate. Otherwise, add \
                    a @Primary RabbitTemplate without that post-processor""".formatted(
                            hasSameBody ? "message properties" : "body",
                            event.getClass().getName()));
        }
        return headers(sent.getMessageProperties());
    }

    private static Map<String, Object> headers(MessageProperties properties) {
        return new HashMap<>(
                PROPERTIES.fromMessageProperties(properties, "UTF-8").getHeaders());
    }

    /** Returns the properties that consumers may rely on, and that Warren cannot send. */
    private static List<Object> fixedProperties(MessageProperties it) {
        return Arrays.asList(
                it.getPriority(),
                it.getExpiration(),
                it.getCorrelationId(),
                it.getReplyTo(),
                it.getContentType(),
                it.getMessageId(),
                it.getType(),
                it.getAppId(),
                it.getUserId());
    }
}
