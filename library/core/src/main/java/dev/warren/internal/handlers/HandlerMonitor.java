package dev.warren.internal.handlers;

import dev.warren.internal.consume.StackTraces;
import dev.warren.internal.support.Settings;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures handlers, and reports those that exceed their timeout. It never interrupts them. Thread-safe. */
final class HandlerMonitor {

    private static final Logger log = LoggerFactory.getLogger(HandlerMonitor.class);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private record Meters(Timer duration, Counter failures) {}

    private final Duration usualTimeout;
    private final Map<String, Meters> meters = new HashMap<>();
    private final Map<Thread, Watch> running = new ConcurrentHashMap<>();

    HandlerMonitor(Set<String> handlers, Duration usualTimeout, MeterRegistry registry) {
        this.usualTimeout = usualTimeout;
        for (String name : handlers) {
            var duration = Timer.builder("warren.handler.duration")
                    .description("Duration of handler calls")
                    .tag("handler", name)
                    .register(registry);
            var failures = Counter.builder("warren.handler.failures")
                    .description("Failures of a handler that counted as an attempt")
                    .tag("handler", name)
                    .register(registry);
            meters.put(name, new Meters(duration, failures));
            Gauge.builder("warren.handler.overdue", this, it -> it.overdue(name))
                    .description("Calls of a handler that are still running after its timeout")
                    .tag("handler", name)
                    .register(registry);
        }
    }

    /** Watches and times a call of the handler on this thread. */
    Watch watch(Task task) {
        return new Watch(task, true);
    }

    /** Watches the interceptors and the commit, which can hang as a handler can. */
    Watch watchAround(Task task) {
        return new Watch(task, false);
    }

    void countFailure(Task task) {
        meters(task).failures().increment();
    }

    private Meters meters(Task task) {
        return Objects.requireNonNull(
                meters.get(task.handler().name()), "Internal error: no metrics were registered for the handler");
    }

    private long overdue(String handler) {
        return overdue().filter(it -> it.task.handler().name().equals(handler)).count();
    }

    private Stream<Watch> overdue() {
        return running.values().stream().filter(Watch::isOverdue);
    }

    /** Returns whether a call for a message of the queue is within a timeout that is longer than the default. */
    boolean hasLongCall(String queue) {
        return running.values().stream()
                .anyMatch(it -> it.timeout().compareTo(DEFAULT_TIMEOUT) > 0
                        && !it.isOverdue()
                        && it.task.incoming().route().queue().equals(queue));
    }

    /** Describes the longest-running call of each handler that is overdue, with its stack. */
    Map<String, String> describeOverdue() {
        var descriptions = new TreeMap<String, String>();
        overdue()
                .sorted(Comparator.comparingLong(it -> it.began))
                .forEach(it -> descriptions.computeIfAbsent(it.task.handler().name(), name -> it.describe()));
        return descriptions;
    }

    /** Logs each overdue call once; only from the timer's thread. */
    void logOverdue() {
        overdue().filter(it -> !it.logged).forEach(it -> {
            it.logged = true;
            log.warn(
                    "Handler {} is {}. It keeps running. Check what it waits for, or raise its timeout. {}",
                    it.task.handler().name(),
                    it.summary(),
                    StackTraces.of(it.thread));
        });
    }

    final class Watch implements AutoCloseable {

        private final Task task;
        private final boolean timed;
        private final Thread thread = Thread.currentThread();
        private final long began = System.nanoTime();
        private final @Nullable Watch outer;
        private boolean logged;

        private Watch(Task task, boolean timed) {
            this.task = task;
            this.timed = timed;
            this.outer = running.put(thread, this);
        }

        private Duration timeout() {
            return Objects.requireNonNullElse(task.handler().timeout(), usualTimeout);
        }

        private boolean isOverdue() {
            return System.nanoTime() - began > timeout().toNanos();
        }

        private String describe() {
            return summary() + ". " + StackTraces.of(thread);
        }

        private String summary() {
            return "overdue: it has run for %s ms on message %s, and its timeout is %s"
                    .formatted(
                            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began),
                            task.event().id(),
                            Settings.written(timeout()));
        }

        @Override
        public void close() {
            if (outer == null) {
                running.remove(thread);
            } else {
                running.put(thread, outer);
            }
            if (timed) {
                meters(task).duration().record(System.nanoTime() - began, TimeUnit.NANOSECONDS);
            }
        }
    }
}
