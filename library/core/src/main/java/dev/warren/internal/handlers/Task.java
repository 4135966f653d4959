package dev.warren.internal.handlers;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.CrashCounters;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.messaging.MessageMetadata;
import io.opentelemetry.api.trace.Span;
import java.util.UUID;

/**
 * An event that waits for its handler.
 *
 * @param number in the order of arrival
 * @param key tasks with equal keys never run at the same time
 * @param arrivedAt a time of {@link System#nanoTime}
 * @param beforeCall runs just before each call of the handler
 */
record Task(
        long number,
        Object key,
        IncomingEvent incoming,
        HandlerDefinition handler,
        long arrivedAt,
        Runnable beforeCall) {

    Task(long number, Object key, IncomingEvent incoming, HandlerDefinition handler, long arrivedAt) {
        this(number, key, incoming, handler, arrivedAt, () -> {});
    }

    Delivery delivery() {
        return incoming.delivery();
    }

    ReceivedEvent event() {
        return incoming.event();
    }

    UUID inboxId() {
        return incoming.inboxId();
    }

    Span span() {
        return incoming.span();
    }

    boolean isStale() {
        return incoming.isStale();
    }

    MessageMetadata metadata() {
        return incoming.metadata();
    }

    /** Whether it may share a transaction with others of its handler. */
    boolean isBatchable() {
        return handler.execution().batchSize() > 1 && !CrashCounters.isSuspect(delivery());
    }
}
