package dev.warren.spring;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.ForwardingCodec;
import dev.warren.internal.codec.MisnamedFieldException;
import dev.warren.internal.connections.Failures;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.messaging.converter.SmartMessageConverter;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.util.ClassUtils;

/**
 * Reads the messages of existing queues as a {@code @RabbitListener} would. Warren's codec does everything else.
 *
 * @param comparesReadings whether a message of Warren is read in both ways, as in data format 8
 */
record ConverterCodec(CheckedCodec own, ApplicationConverter application, boolean comparesReadings)
        implements ForwardingCodec {

    /**
     * The converter reads every message, unless Warren's default mapper has written it. The other reader is tried
     * only if the chosen one fails on a message of Warren, because released versions do not mark their mapper.
     */
    @Override
    public Object read(ForeignMessage message, Type type) throws IOException {
        if (!message.isFromExistingQueue()) {
            return own.read(message, type);
        }
        if (!message.isFromWarren()) {
            return convertOrRead(message, type);
        }
        if (comparesReadings) {
            return readWithBoth(message, type);
        }
        boolean isOwn = message.hasDefaultJson();
        try {
            return isOwn ? own.read(message, type) : convertOrRead(message, type);
        } catch (IOException writtenWithAnotherMapper) {
            return isOwn ? convertOrRead(message, type) : own.read(message, type);
        }
    }

    /** Another publisher can set the same properties as Warren, and Warren can write with the application's mapper. */
    private Object readWithBoth(ForeignMessage message, Type type) throws IOException {
        Object read;
        try {
            read = own.read(message, type);
        } catch (IOException writtenWithAnotherMapper) {
            return convertOrRead(message, type);
        }
        Object converted;
        try {
            converted = convertOrRead(message, type);
        } catch (IOException writtenWithWarrensMapper) {
            return read;
        }
        return switch (TwoReadings.compare(read, converted, own)) {
            case SAME, FIRST_HAS_MORE -> read;
            case SECOND_HAS_MORE -> converted;
            case DIFFERENT -> throw new IOException("""
                    the application's MessageConverter and Warren's mapper read different values, and either may \
                    match the publisher. Pass the converter's mapper to json(…) in a WarrenCustomizer, or set \
                    warren.json=default to read with Warren's mapper""");
        };
    }

    private Object convertOrRead(ForeignMessage message, Type type) throws IOException {
        MessageConverter converter = application.forQueues();
        Object event = converter == null ? null : convert(converter, message, type);
        if (converter == null
                || event == null
                || !ResolvableType.forType(type).toClass().isInstance(event)) {
            requireUnconverted(event);
            return convertPayloadOrRead(message, event == null ? message.body().clone() : event, type);
        }
        return unlessFieldsAreLost(converter, event, message, type);
    }

    private Object unlessFieldsAreLost(Object converter, Object event, ForeignMessage message, Type type)
            throws IOException {
        try {
            application.requireNoMisnamedField(converter, message.body(), type);
            return event;
        } catch (MisnamedFieldException lostByTheConverter) {
            try {
                return own.read(message.body(), type);
            } catch (IOException alsoUnreadable) {
                throw lostByTheConverter;
            }
        }
    }

    private Object convertPayloadOrRead(ForeignMessage message, Object payload, Type type) throws IOException {
        var converter = application.configurers().converter();
        if (converter == null || payload instanceof Map) {
            return own.read(message, type);
        }
        var unconverted = new GenericMessage<>(payload, SentHeaders.of(message));
        Class<?> raw = ResolvableType.forType(type).toClass();
        Object converted = attempt(() -> converter instanceof SmartMessageConverter smart
                ? smart.fromMessage(unconverted, raw, parameterOf(type))
                : converter.fromMessage(unconverted, raw));
        return converted == null ? own.read(message, type) : unlessFieldsAreLost(converter, converted, message, type);
    }

    /** Such a converter takes type arguments only from the parameter of a method, but a handler need not be a method. */
    private static MethodParameter parameterOf(Type type) {
        return new MethodParameter(ClassUtils.getMethod(Object.class, "equals", Object.class), 0) {
            @Override
            public Type getGenericParameterType() {
                return type;
            }
        };
    }

    private static @Nullable Object convert(MessageConverter converter, ForeignMessage message, Type type)
            throws IOException {
        MessageProperties properties = SentHeaders.properties(message);
        properties.setInferredArgumentType(type);
        // A converter may change the body, which a dead letter must keep.
        return attempt(() -> converter.fromMessage(new Message(message.body().clone(), properties)));
    }

    private static @Nullable Object attempt(Supplier<@Nullable Object> conversion) throws IOException {
        try {
            return conversion.get();
        } catch (RuntimeException e) {
            // Jackson quotes the body, which may be personal, from the second line on.
            throw failure("failed: "
                    + Failures.describe(Failures.deepest(e)).lines().findFirst().orElse(""));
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
        application.requireSameJson(event, json, own.isDefault());
        return json;
    }

    @Override
    public void publishesToExistingExchange(Class<?> event) {
        application.compare(event);
    }

    @Override
    public void consumesExistingQueue() {
        var unused = application.forQueues();
    }
}
