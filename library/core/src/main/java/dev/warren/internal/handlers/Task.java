package dev.warren.internal.handlers;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.CrashCounters;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.events.Correlation;
import dev.warren.internal.events.ReceivedEvent;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * An event that waits for its handler.
 *
 * @param number in the order of arrival
 * @param key tasks with equal keys never run at the same time
 * @param arrivedAt a time of {@link System#nanoTime}
 * @param guarded set while the task runs under a rate limit or a circuit breaker
 */
record Task(
        long number,
        Object key,
        IncomingEvent incoming,
        HandlerDefinition handler,
        long arrivedAt,
        GuardedExecution.@Nullable Call guarded) {

    /** Reports the outcome, after which the message is acknowledged, retried or parked. Never blocks. */
    void settle(Outcome outcome) {
        if (guarded == null) {
            incoming.settle(outcome);
        } else {
            guarded.settle(this, outcome);
        }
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

    boolean isStale() {
        return incoming.isStale();
    }

    /** Whether it may share a transaction with others of its handler. */
    boolean isBatchable() {
        return handler.execution().batchSize() > 1 && !CrashCounters.isSuspect(delivery());
    }

    void addToLogContext() {
        MDC.put("trace_id", incoming.span().getSpanContext().getTraceId());
        MDC.put("event_id", event().id().toString());
        MDC.put("event_type", event().type());
        String correlation = Correlation.shown(delivery().properties());
        if (correlation == null) {
            MDC.remove("correlation_id");
        } else {
            MDC.put("correlation_id", correlation);
        }
    }
}
