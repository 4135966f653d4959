package dev.warren.spring;

import com.rabbitmq.client.Envelope;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.ForeignMessage;
import dev.warren.messaging.encoding.MisnamedFieldException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.support.DefaultMessagePropertiesConverter;
import org.springframework.amqp.rabbit.support.MessagePropertiesConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.core.ResolvableType;

/** Reads the messages of existing queues as a {@code @RabbitListener} would. Warren's codec does everything else. */
record ConverterCodec(CheckedCodec own, ApplicationConverter application) implements CheckedCodec {
    private static final MessagePropertiesConverter PROPERTIES = new DefaultMessagePropertiesConverter();

    @Override
    public Object read(ForeignMessage message, Type type) throws IOException {
        if (message.isFromWarren()) {
            try {
                return own.read(message, type);
            } catch (IOException writtenWithAnotherMapper) {
                return convertOrRead(message, type);
            }
        }
        return convertOrRead(message, type);
    }

    private Object convertOrRead(ForeignMessage message, Type type) throws IOException {
        MessageConverter converter = application.forQueue(message.queue());
        Object event = converter == null ? null : convert(converter, message, type);
        if (event == null || !ResolvableType.forType(type).toClass().isInstance(event)) {
            requireUnconverted(event);
            return own.read(message, type);
        }
        try {
            application.requireNoMisnamedField(message.body(), type);
            return event;
        } catch (MisnamedFieldException lostByTheConverter) {
            try {
                return own.read(message, type);
            } catch (IOException alsoUnreadable) {
                throw lostByTheConverter;
            }
        }
    }

    private static Object convert(MessageConverter converter, ForeignMessage message, Type type) throws IOException {
        var envelope = new Envelope(0, false, "", message.routingKey());
        MessageProperties properties = PROPERTIES.toMessageProperties(message.properties(), envelope, "UTF-8");
        properties.setConsumerQueue(message.queue());
        properties.setInferredArgumentType(type);
        try {
            // A converter may change the body, which a dead letter must keep.
            return converter.fromMessage(new Message(message.body().clone(), properties));
        } catch (RuntimeException e) {
            // Jackson quotes the body, which may be personal, from the second line on.
            throw failure("failed: "
                    + Failures.inWords(Failures.deepest(e)).lines().findFirst().orElse(""));
        }
    }

    /** A converter returns bytes, text or a map for a message that it is not meant for. */
    private static void requireUnconverted(@Nullable Object result) throws IOException {
        if (!(result == null || result instanceof byte[] || result instanceof String || result instanceof Map)) {
            throw failure("returned a " + result.getClass().getName());
        }
    }

    private static IOException failure(String what) {
        return new IOException(("the application's MessageConverter %s. Correct the message or the converter, or set"
                        + " warren.json=default to read with Warren's mapper")
                .formatted(what));
    }

    @Override
    public byte[] write(Object event) throws IOException {
        byte[] json = own.write(event);
        application.compareOnce(event, json);
        return json;
    }

    @Override
    public void publishesToExistingExchange(Class<?> event) {
        application.compareFirst(event);
    }

    @Override
    public Object read(byte[] json, Type type) throws IOException {
        return own.read(json, type);
    }

    @Override
    public int jacksonVersion(Class<?> event) {
        return own.jacksonVersion(event);
    }

    @Override
    public List<String> unwrittenFields(Class<?> event, Class<?> type) {
        return own.unwrittenFields(event, type);
    }

    @Override
    public List<String> unreadFields(Class<?> event, Class<?> type) {
        return own.unreadFields(event, type);
    }

    @Override
    public Optional<String> cannotCreate(Class<?> event, Class<?> type) {
        return own.cannotCreate(event, type);
    }
}
