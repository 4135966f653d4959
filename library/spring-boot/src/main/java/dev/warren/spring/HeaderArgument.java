package dev.warren.spring;

import dev.warren.internal.handlers.CurrentMessage;
import dev.warren.internal.handlers.Signature.Parameter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.support.HeaderMethodArgumentResolver;
import org.springframework.messaging.support.GenericMessage;

/** Lets Spring's own resolver apply the default value and the type of a {@link Header} parameter. Thread-safe. */
final class HeaderArgument extends HeaderMethodArgumentResolver {

    private HeaderArgument(ConfigurableBeanFactory beans) {
        super(ApplicationConversionService.getSharedInstance(), beans);
    }

    /** @throws IllegalArgumentException if the header has no name, or a placeholder has no value */
    static Parameter of(ConfigurableBeanFactory beans, MethodParameter parameter, Header header) {
        parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
        Object name =
                header.name().isEmpty() ? parameter.getParameterName() : ListenerMethod.evaluate(beans, header.name());
        if (name == null) {
            throw new IllegalArgumentException("@Header needs a name, or the compiler flag -parameters");
        }
        // Spring would find an unknown placeholder only with the first message that lacks the header.
        var unused = beans.resolveEmbeddedValue(header.defaultValue());
        String key = name.toString();
        var resolver = new HeaderArgument(beans);
        return Parameter.header(
                key,
                value -> resolver.resolve(
                        parameter,
                        CurrentMessage.asSent()
                                .map(it -> SentHeaders.of(it).get(key))
                                .orElse(value)));
    }

    /** The value travels as the payload, because Spring's messages overwrite the headers id and timestamp. */
    private @Nullable Object resolve(MethodParameter parameter, @Nullable Object value) {
        try {
            return resolveArgument(parameter, new GenericMessage<>(Optional.ofNullable(value)));
        } catch (Exception e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    protected @Nullable Object resolveArgumentInternal(MethodParameter parameter, Message<?> message, String name) {
        Object value = ((Optional<?>) message.getPayload()).orElse(null);
        return value instanceof byte[] bytes
                        && !parameter.getNestedParameterType().isInstance(bytes)
                ? new String(bytes, StandardCharsets.UTF_8)
                : value;
    }
}
