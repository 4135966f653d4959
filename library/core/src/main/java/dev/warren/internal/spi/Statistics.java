package dev.warren.internal.spi;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.support.Participant;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the meters of this instance. Never blocks on the database or the broker. Thread-safe. */
public final class Statistics {

    /** The counts of messages only grow, so that a reader can compute rates from two readings. */
    public record Totals(long handled, long retried, long parked, long parkedSagas) {}

    /**
     * @param messages ready for delivery, or null if the broker cannot be asked
     * @param held taken from the queue by this instance, and not finished
     */
    public record Queue(String name, @Nullable Long messages, long held) {}

    /**
     * @param failures calls that counted as a failed attempt
     * @param maxMillis the longest call of about the last two minutes
     */
    public record Handler(
            String name,
            List<String> types,
            String queue,
            boolean transactional,
            int concurrency,
            long calls,
            long failures,
            double totalMillis,
            double maxMillis) {}

    /** The application may have no registry, or one that resets its counters at each export. */
    public static final class Meters extends SimpleMeterRegistry {}

    private final Participant service;
    private final List<HandlerDefinition> handlers;
    private final MeterRegistry meters;

    Statistics(Participant service, List<HandlerDefinition> handlers, MeterRegistry registry) {
        this.service = service;
        this.handlers = handlers;
        Set<MeterRegistry> parts =
                registry instanceof CompositeMeterRegistry composite ? composite.getRegistries() : Set.of();
        meters = parts.stream().filter(Meters.class::isInstance).findAny().orElse(registry);
    }

    public Totals totals() {
        double parkedSagas = meters.find("warren.sagas.parked").gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
        return new Totals(
                count("warren.messages.handled"),
                count("warren.messages.retried"),
                count("warren.messages.parked"),
                (long) parkedSagas);
    }

    public List<Queue> queues() {
        return meters.find("warren.queue.messages").gauges().stream()
                .map(gauge -> {
                    double messages = gauge.value();
                    String name = Objects.requireNonNull(gauge.getId().getTag("queue"));
                    Gauge held =
                            meters.find("warren.queue.held").tag("queue", name).gauge();
                    return new Queue(
                            name,
                            Double.isNaN(messages) ? null : Long.valueOf((long) messages),
                            held == null ? 0 : (long) held.value());
                })
                .sorted(Comparator.comparing(Queue::name))
                .toList();
    }

    public List<Handler> handlers() {
        return handlers.stream()
                .collect(Collectors.groupingBy(HandlerDefinition::name, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(this::handler)
                .toList();
    }

    /** @param definitions one for each event type of the handler */
    private Handler handler(List<HandlerDefinition> definitions) {
        HandlerDefinition first = definitions.getFirst();
        var duration = meters.get("warren.handler.duration")
                .tag("handler", first.name())
                .timer();
        return new Handler(
                first.name(),
                definitions.stream().map(HandlerDefinition::type).sorted().toList(),
                first.sources().isEmpty()
                        ? first.queue(service)
                        : first.sources().getFirst(),
                first.execution().transactional(),
                first.execution().concurrency(),
                duration.count(),
                count("warren.handler.failures", "handler", first.name()),
                duration.totalTime(MILLISECONDS),
                duration.max(MILLISECONDS));
    }

    private long count(String name, String... tags) {
        return (long) meters.find(name).tags(tags).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }
}
