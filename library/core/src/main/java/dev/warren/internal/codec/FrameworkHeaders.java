package dev.warren.internal.codec;

import java.util.Map;

/** The headers that a framework's own client would add to a message for an existing exchange. Thread-safe. */
@FunctionalInterface
public interface FrameworkHeaders {
    FrameworkHeaders NONE = (event, exchange, routingKey, body) -> Map.of();

    Map<String, Object> of(Object event, String exchange, String routingKey, byte[] body);
}
