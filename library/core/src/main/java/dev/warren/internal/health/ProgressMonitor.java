package dev.warren.internal.health;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.health.Unfinished.Kind;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the age of the oldest unfinished work of each kind, and a stall once that exceeds a threshold. It looks at the
 * work and not at the threads that should do it, so the cause of a stall does not matter. A measurement that fails or
 * hangs is a stall too. Thread-safe.
 */
public final class ProgressMonitor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ProgressMonitor.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    /** Finds unfinished work. It is called once a second, on one thread. */
    public interface Source {
        List<Unfinished> find() throws SQLException;
    }

    private static final class Measurement {
        final Kind kind;
        final Source source;
        volatile List<Unfinished> found = List.of();
        volatile long at = System.nanoTime();
        volatile String failure = "";

        Measurement(Kind kind, Source source) {
            this.kind = kind;
            this.source = source;
        }
    }

    private final Duration threshold;
    private final List<Measurement> measurements = new CopyOnWriteArrayList<>();
    private final ProblemLog stalls = new ProblemLog(log);
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private volatile boolean isStarted;

    public ProgressMonitor(Duration threshold) {
        this.threshold = threshold;
    }

    public Duration threshold() {
        return threshold;
    }

    public void measure(MeterRegistry meters) {
        for (Kind kind : Kind.values()) {
            Gauge.builder("warren.work.oldest.age", this, it -> it.oldest(kind).toMillis() / 1000.0)
                    .description("Age of the oldest work of a kind that is due and unfinished; 0 if there is none")
                    .tag("work", kind.label())
                    .baseUnit("seconds")
                    .register(meters);
            Gauge.builder("warren.work.stalled", this, it -> it.oldest(kind).compareTo(threshold) > 0 ? 1 : 0)
                    .description("1 while work of a kind is older than messaging.health.stall-threshold, otherwise 0")
                    .tag("work", kind.label())
                    .register(meters);
        }
    }

    /** @param kind under which it is reported if the source itself fails or hangs */
    public void add(Kind kind, Source source) {
        measurements.add(new Measurement(kind, source));
    }

    /** To be called once the tables exist. */
    public void start() {
        measurements.forEach(it -> it.at = System.nanoTime());
        isStarted = true;
        Waits.thread("progress", this::run).start();
    }

    private void run() throws InterruptedException {
        do {
            measurements.forEach(ProgressMonitor::update);
            for (Kind kind : Kind.values()) {
                String stall = describeStalls(unfinished().filter(it -> it.kind() == kind));
                if (stall.isEmpty()) {
                    stalls.ended(kind.label(), "The stall of kind '" + kind.label() + "' has ended");
                } else if (!closing.isDone()) {
                    stalls.occurred(
                            kind.label(),
                            ("Work of kind '%s' has stalled: %s. Check the database and the broker in the service's"
                                            + " health details, then look for database locks and take a thread dump")
                                    .formatted(kind.label(), stall));
                }
            }
        } while (!Waits.happens(closing, TICK));
    }

    private static void update(Measurement measurement) {
        try {
            measurement.found = measurement.source.find();
            measurement.at = System.nanoTime();
            measurement.failure = "";
        } catch (SQLException | RuntimeException | Error e) {
            measurement.failure = " (" + Failures.reason(e) + ")";
        }
    }

    private Stream<Unfinished> unfinished() {
        return measurements.stream()
                .filter(it -> isStarted && !closing.isDone())
                .flatMap(it -> {
                    var age = Duration.ofNanos(System.nanoTime() - it.at);
                    var unknown = new Unfinished(it.kind, age, "progress could not be measured" + it.failure);
                    return Stream.concat(
                            it.found.stream(), age.compareTo(threshold) > 0 ? Stream.of(unknown) : Stream.empty());
                });
    }

    private Duration oldest(Kind kind) {
        return unfinished()
                .filter(it -> it.kind() == kind && it.age().isPositive())
                .map(Unfinished::age)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private String describeStalls(Stream<Unfinished> work) {
        return work
                .filter(it -> it.age().compareTo(threshold) > 0)
                .collect(Collectors.toMap(Unfinished::description, String::valueOf, (a, b) -> a, LinkedHashMap::new))
                .values()
                .stream()
                .collect(Collectors.joining("; "));
    }

    /** Adds its entries to the service's health details. Never blocks. */
    public void describe(Map<String, Object> health) {
        String stall = describeStalls(unfinished());
        health.put("progress", stall.isEmpty() ? "up" : "stalled: " + stall);
        var ages = new LinkedHashMap<String, Long>();
        for (Kind kind : Kind.values()) {
            ages.put(kind.label(), oldest(kind).toSeconds());
        }
        health.put("oldestWorkSeconds", ages);
    }

    @Override
    public void close() {
        closing.complete(null);
    }
}
