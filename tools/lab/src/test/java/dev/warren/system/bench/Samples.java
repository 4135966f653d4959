package dev.warren.system.bench;

import dev.warren.system.bench.Measurement.DataSize;
import dev.warren.system.bench.Measurement.Run;
import dev.warren.system.bench.Work.Batches;
import dev.warren.system.bench.runner.CpuTime;
import dev.warren.system.bench.runner.Latency;
import dev.warren.system.launcher.StripePart;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Invented measurements. */
final class Samples {
    private static final int ORDERS = 1_000;
    private static final Latency FIVE_MILLIS = Latency.ofNanos(LongStream.of(5_000_000));

    private Samples() {}

    static Measurement measurement(List<String> findings) {
        return new Measurement(
                Instant.parse("2026-11-22T12:00:00Z"),
                Map.of("processors", "2 × abacus"),
                new Plan(500, ORDERS, 50, 64, List.of(50), Duration.ofSeconds(20), Duration.ofSeconds(9), 1),
                "its commit",
                Setting.LIVE,
                List.of(run(600, 24_000)),
                List.of(Figures.ofProxied(
                        Duration.ofMillis(1),
                        measured(Load.open(10, Duration.ofSeconds(20)), 10),
                        Map.of("order-service", 100L),
                        Map.of("order-service", 3_700L))),
                findings);
    }

    /** @param limit messages a second */
    static Run run(double ordersPerSecond, double limit) {
        var counts = new LinkedHashMap<String, Double>();
        counts.put(Work.MESSAGES, 6.0 * ORDERS);
        counts.put(Work.STATEMENTS, 2.5 * ORDERS);
        var sizes = new TreeMap<>(Map.of(1.0, 10.0, Double.POSITIVE_INFINITY, 40.0));
        return new Run(
                measured(Load.closed(Load.CLOSED, ORDERS), ordersPerSecond),
                new Work(
                        counts,
                        Map.of("order-service", 1024.0 * ORDERS),
                        Map.of("order-service", new Batches(40, 400, sizes))),
                limit,
                List.of(measured(Load.open(50, Duration.ofSeconds(20)), 50)),
                new DataSize(1_500, 0, 20 << 20, 90 << 20));
    }

    private static LoadResult measured(Load load, double ordersPerSecond) {
        var cpu = new LinkedHashMap<String, Double>();
        cpu.put("order-service", 1.25);
        cpu.put("stock", 0.75);
        cpu.put(StripePart.NAME, 1.0);
        cpu.put(CpuTime.MAIL_SERVER, 0.5);
        cpu.put(CpuTime.DRIVER, 0.5);
        cpu.put(CpuTime.OTHERS, 9.0);
        return new LoadResult(load, 700, ordersPerSecond, FIVE_MILLIS, FIVE_MILLIS, cpu);
    }
}
