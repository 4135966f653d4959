package dev.warren.internal.handlers;

import dev.warren.internal.support.Participant;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports which handlers are paused, limited or overdue. */
record HandlerHealth(
        List<HandlerDefinition> handlers, HandlerQueues queues, HandlerMonitor monitor, HandlerGuards guards) {

    void measure(MeterRegistry meters) {
        for (String name : queues.names()) {
            Gauge.builder("warren.handler.paused", queues, it -> it.isPaused(name) ? 1 : 0)
                    .description("1 while a handler is paused in this instance")
                    .tag("handler", name)
                    .register(meters);
        }
    }

    /** Returns whether a queue's messages may wait without counting as stalled. */
    boolean mayWait(Participant service, String consumed) {
        var reserved = service.routes().reserved().get(consumed);
        String queue = reserved == null ? consumed : reserved.returnQueue();
        return monitor.hasLongCall(queue)
                || (handlers.isEmpty() && queue.equals(service.queue()))
                || handlers.stream()
                        .anyMatch(it -> it.hasOwnQueue()
                                && (queues.isPaused(it.name()) || guards.holdsBack(it))
                                && it.queue(service).equals(queue));
    }

    void describe(Map<String, Object> health) {
        var overdue = monitor.describeOverdue();
        var states = new TreeMap<String, String>();
        queues.names()
                .forEach(name -> states.put(name, overdue.getOrDefault(name, queues.isPaused(name) ? "paused" : "up")));
        health.put("handlers", states);
        if (!overdue.isEmpty() && "yes".equals(health.get("consuming"))) {
            health.put("consuming", "stalled: handlers %s have exceeded their timeout".formatted(overdue.keySet()));
        }
    }
}
