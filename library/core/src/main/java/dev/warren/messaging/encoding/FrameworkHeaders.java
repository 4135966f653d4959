package dev.warren.messaging.encoding;

import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** The headers that a framework's own client would add to a message for an existing exchange. Thread-safe. */
@ApiStatus.Internal
@FunctionalInterface
public interface FrameworkHeaders {
    FrameworkHeaders NONE = (event, exchange, routingKey, body) -> Map.of();

    Map<String, Object> of(Object event, String exchange, String routingKey, byte[] body);
}
