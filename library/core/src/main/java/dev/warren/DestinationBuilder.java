package dev.warren;

import dev.warren.internal.amqp.BrokerNames;
import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.internal.support.Routes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends an event to an existing exchange as plain JSON, so that its consumers need no change. See
 * {@link WarrenBuilder#publishes(Class, Consumer)}. Not thread-safe.
 *
 * <p>Warren does not declare the exchange. While the exchange is missing, or no queue is bound for the routing key, the
 * event waits in the outbox. It is delivered at least once, always with the same {@code message_id}.
 *
 * <p>Warren also sets the properties {@code type}, {@code timestamp} and {@code app_id}, the trace headers, and headers
 * that begin with {@code warren-} and describe the JSON. It sets no priority, so a consumer on Spring AMQP 4.0.0 sees
 * no headers and needs another version.
 *
 * @since 0.1.0
 */
public final class DestinationBuilder<E> {

    private final Class<E> event;
    private final Map<String, String> headers = new HashMap<>();
    private @Nullable String exchange;
    private Function<? super E, String> routingKey = event -> "";

    DestinationBuilder(Class<E> event) {
        this.event = event;
    }

    /** Sets the exchange, which is required. The empty name is the default exchange, which routes by queue name. */
    public DestinationBuilder<E> exchange(String name) {
        exchange = BrokerNames.check("An exchange name", name);
        return this;
    }

    /** Sets the routing key. The default is the empty key. */
    public DestinationBuilder<E> routingKey(String key) {
        BrokerNames.check("A routing key", key);
        return routingKey(event -> key);
    }

    /** Computes the routing key from each event. Publishing fails if it is null or longer than 255 bytes. */
    public DestinationBuilder<E> routingKey(Function<? super E, String> key) {
        routingKey = Objects.requireNonNull(key, "key");
        return this;
    }

    /**
     * Adds a header to every message, such as {@code __TypeId__} for Spring AMQP.
     *
     * @throws IllegalArgumentException if the name is reserved for Warren, CloudEvents, tracing or the broker
     */
    public DestinationBuilder<E> header(String name, String value) {
        headers.put(name, value);
        ApplicationHeaders.check(headers);
        return this;
    }

    Routes.Destination build() {
        if (exchange == null) {
            throw new IllegalArgumentException(
                    "The destination of %s has no exchange. Call exchange(…)".formatted(event.getName()));
        }
        var key = routingKey;
        String what = "The routing key of " + event.getSimpleName();
        return new Routes.Destination(
                exchange, it -> BrokerNames.check(what, key.apply(event.cast(it))), Map.copyOf(headers));
    }
}
