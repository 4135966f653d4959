package dev.warren.spring;

import dev.warren.messaging.database.Failures;
import dev.warren.messaging.encoding.FrameworkHeaders;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessagePostProcessor;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.support.DefaultMessagePropertiesConverter;
import org.springframework.amqp.rabbit.support.MessagePropertiesConverter;
import org.springframework.amqp.support.converter.SimpleMessageConverter;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Gives a message for an existing exchange the headers that the application's {@link RabbitTemplate} would add: those of
 * its converter, such as {@code __TypeId__}, and those of its post-processors. Thread-safe.
 */
final class TemplateHeaders implements FrameworkHeaders {
    private static final Logger log = LoggerFactory.getLogger(TemplateHeaders.class);
    private static final MessagePropertiesConverter PROPERTIES = new DefaultMessagePropertiesConverter();

    private final Supplier<Optional<RabbitTemplate>> template;
    private final Set<List<Object>> reported = ConcurrentHashMap.newKeySet();

    TemplateHeaders(ListableBeanFactory beans) {
        template = SingletonSupplier.of(() -> find(beans))::obtain;
    }

    private static Optional<RabbitTemplate> find(ListableBeanFactory beans) {
        String[] names = beans.getBeanNamesForType(RabbitTemplate.class);
        RabbitTemplate unique = beans.getBeanProvider(RabbitTemplate.class).getIfUnique();
        if (unique == null && names.length > 1) {
            log.warn(
                    "Events for existing exchanges get no __TypeId__ and no headers of post-processors, because none of"
                            + " the RabbitTemplate beans {} is primary. Mark one with @Primary",
                    List.of(names));
        }
        return Optional.ofNullable(unique);
    }

    @Override
    public Map<String, Object> of(Object event, String exchange, String routingKey, byte[] body) {
        RabbitTemplate rabbit = template.get().orElse(null);
        if (rabbit == null) {
            return Map.of();
        }
        MessageProperties properties = converted(rabbit, event);
        Collection<MessagePostProcessor> processors =
                Objects.requireNonNullElse(rabbit.getBeforePublishPostProcessors(), List.of());
        Map<String, Object> headers = headers(properties);
        try {
            for (MessagePostProcessor processor : processors) {
                List<Object> before = fixedProperties(properties);
                Message sent =
                        processor.postProcessMessage(new Message(body.clone(), properties), null, exchange, routingKey);
                if (!Arrays.equals(sent.getBody(), body)) {
                    report(event, "is sent without the change that a post-processor makes to its body", "");
                    return headers;
                }
                properties = sent.getMessageProperties();
                if (!before.equals(fixedProperties(properties))) {
                    report(event, "is sent without the message properties that a post-processor sets", "");
                }
                headers = headers(properties);
            }
        } catch (RuntimeException e) {
            report(event, "is sent without the headers of a post-processor that failed", ": " + Failures.inWords(e));
        }
        return headers;
    }

    private MessageProperties converted(RabbitTemplate rabbit, Object event) {
        // The default converter adds no header, and would use Java serialization.
        if (rabbit.getMessageConverter().getClass() != SimpleMessageConverter.class) {
            try {
                return rabbit.getMessageConverter()
                        .toMessage(event, new MessageProperties())
                        .getMessageProperties();
            } catch (RuntimeException e) {
                report(
                        event,
                        "is sent without the headers of a converter that failed",
                        ": " + e.getClass().getName());
            }
        }
        return new MessageProperties();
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

    /** Only warns, because the consumers may not need what is missing. */
    private void report(Object event, String problem, String cause) {
        if (reported.add(List.of(event.getClass(), problem))) {
            log.warn(
                    "{} {}{}. Warren takes only headers from the application's RabbitTemplate. Add missing headers in a"
                            + " PublishInterceptor, or keep sending this class with the RabbitTemplate",
                    event.getClass().getName(),
                    problem,
                    cause);
        }
    }
}
