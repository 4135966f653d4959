package dev.warren.internal.handlers;

import dev.warren.internal.consume.Guard;
import dev.warren.internal.consume.RateLimit;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/** The rate limits and circuit breakers of the handlers. All versions of an event share those of their handler. */
final class HandlerGuards {
    private final Handlers.Application application;
    private final Map<String, Guard> guards = new HashMap<>();

    HandlerGuards(Handlers.Application application, MeterRegistry meters) {
        this.application = application;
        var rates = new IdentityHashMap<Object, RateLimit>();
        application.handlers().stream()
                .filter(it -> !it.limits().isEmpty())
                .forEach(it -> guards.computeIfAbsent(
                        application.newestName(it),
                        name -> new Guard(
                                "handler " + name,
                                it.limits(),
                                GuardedExecution.LONGEST_WAIT,
                                Clock.systemUTC(),
                                rates)));
        guards.values().forEach(it -> it.measure(meters));
    }

    /** Returns the executions of the handlers that have limits, by name. */
    Map<String, GuardedExecution> around(Executions executions, HandlerMonitor monitor, int prefetch) {
        var guarded = new HashMap<String, GuardedExecution>();
        for (var handler : application.handlers()) {
            Guard guard = guards.get(application.newestName(handler));
            if (guard != null) {
                guarded.put(handler.name(), new GuardedExecution(guard, executions, monitor, prefetch));
            }
        }
        return guarded;
    }

    boolean holdsBack(HandlerDefinition handler) {
        Guard guard = guards.get(application.newestName(handler));
        return guard != null && guard.holdsBack();
    }

    Collection<Guard> all() {
        return guards.values();
    }
}
