package dev.warren.internal.handlers;

import dev.warren.internal.support.Waits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of all handlers: one shared pool, and one for each handler with a concurrency. */
final class WorkerPools {
    private static final Logger log = LoggerFactory.getLogger(Handlers.class);

    /** The key of the default handlers' workers; no handler has an empty name. */
    private static final String DEFAULT = "";

    private final Map<String, Workers> workers = new HashMap<>();

    WorkerPools(List<HandlerDefinition> handlers, ConnectionBudget budget, Workers.Shared shared) {
        for (var handler : handlers) {
            int threads = Math.max(1, handler.execution().concurrency());
            workers.computeIfAbsent(
                    group(handler),
                    name -> new Workers(
                            name.equals(DEFAULT) ? "handlers" : "handler-" + name, threads, budget.newShare(), shared));
        }
        String advice = "Enlarge the connection pool, or set messaging.handlers.connections";
        if (!handlers.isEmpty() && budget.mostForOneGroup() == 0) {
            log.warn(
                    "There are too few database connections to give one to each of the {}"
                            + " handler thread pools, so handlers may block each other. {}",
                    workers.size(),
                    advice);
            return;
        }
        handlers.stream()
                .filter(it -> it.execution().transactional() && it.execution().concurrency() > budget.mostForOneGroup())
                .forEach(it -> log.warn(
                        "Handler {} has concurrency {} but can get only {} database connections. {}",
                        it.name(),
                        it.execution().concurrency(),
                        budget.mostForOneGroup(),
                        advice));
    }

    private static String group(HandlerDefinition handler) {
        return handler.execution().concurrency() > 0 ? handler.name() : DEFAULT;
    }

    Workers of(HandlerDefinition handler) {
        return Objects.requireNonNull(
                workers.get(group(handler)), "Internal error: no thread pool was created for the handler");
    }

    void start(HandlerMonitor monitor, CountDownLatch stopping) {
        workers.values().forEach(Workers::start);
        Waits.thread("handler-timer", () -> inspect(monitor, stopping)).start();
    }

    private void inspect(HandlerMonitor monitor, CountDownLatch stopping) throws InterruptedException {
        while (!stopping.await(1, TimeUnit.SECONDS)) {
            monitor.logOverdue();
            workers.values().forEach(group -> group.backlog.removeStale());
        }
    }

    /** Starts no further handler. */
    void stop() {
        workers.values().forEach(group -> group.backlog.close());
    }

    boolean awaitWorkers(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean ended = true;
        for (Workers group : workers.values()) {
            ended &= group.awaitEnd(deadline);
        }
        return ended;
    }
}
