package dev.warren.internal.spi;

import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The first attempt at a message that a test delivers to the application's listeners. */
public record TestDelivery(MessageMetadata message, List<ConsumeInterceptor> interceptors) {

    /** @throws IllegalArgumentException if the outbox would refuse the headers */
    public static TestDelivery of(
            String type, Map<String, String> headers, Collection<ConsumeInterceptor> interceptors) {
        ApplicationHeaders.check(headers);
        return new TestDelivery(
                new MessageMetadata(UUID.randomUUID(), type, Instant.now(), 1, null, headers),
                List.copyOf(interceptors));
    }

    /** Calls a listener inside the interceptors, and wraps a checked exception. */
    public void call(ConsumeInterceptor.Next listener) {
        ConsumeInterceptor.Next chain = listener;
        for (var interceptor : interceptors.reversed()) {
            ConsumeInterceptor.Next next = chain;
            chain = () -> interceptor.intercept(message, next);
        }
        try {
            chain.proceed();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new UndeclaredThrowableException(e);
        }
    }
}
