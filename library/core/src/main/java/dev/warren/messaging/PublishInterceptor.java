package dev.warren.messaging;

import java.util.Map;

/**
 * Adds headers to the events that the application or a handler publishes, for example the current tenant. It runs on
 * the publishing thread, inside the publisher's transaction. At the start of a saga, it receives the saga's
 * data, and its headers go to all events and calls of that instance. It is not called for recurring events or for the events of
 * a {@link Decider}. Implementations must be thread-safe.
 *
 * <p>An exception fails the start of a saga, so do not cast the argument to an event. If an event starts the saga, the
 * {@link ConsumeInterceptor consume interceptors} run first, for that event. They also wrap the calls of an instance
 * that has headers.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface PublishInterceptor {

    /**
     * Called before the event is stored. If it throws an exception, the event is not stored and the caller of
     * {@code publish} receives the exception.
     *
     * @param headers a modifiable map with the headers from the caller and from earlier interceptors. Putting
     *     null, for example in code that has no tenant, leaves that header as it was
     */
    void intercept(Object event, Map<String, String> headers);
}
