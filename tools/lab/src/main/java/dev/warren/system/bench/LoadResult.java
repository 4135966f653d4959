package dev.warren.system.bench;

import dev.warren.system.bench.runner.Latency;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The results of one load. Latency counts from when an order was due, so it includes the time that the order had to
 * wait for a connection.
 *
 * @param acceptedPerSecond orders accepted, from the first that was due to the last answer
 * @param ordersPerSecond orders confirmed, from the first that was due to the last confirmation
 * @param cpuMsPerOrder by process, until all that follows from the orders was done
 */
record LoadResult(
        Load load,
        double acceptedPerSecond,
        double ordersPerSecond,
        Latency accepted,
        Latency confirmed,
        Map<String, Double> cpuMsPerOrder) {

    /** @param confirmed the time of each order's confirmation */
    static LoadResult of(
            Load load, Driver.Placed placed, Map<UUID, Instant> confirmed, Map<String, Double> cpuMsPerOrder) {
        long[] confirmedNanos = placed.orders().stream()
                .mapToLong(order -> Duration.between(placed.from(), confirmed.get(order.id()))
                        .toNanos())
                .toArray();
        long last = Arrays.stream(confirmedNanos).max().orElseThrow();
        var orders = placed.orders();
        return new LoadResult(
                load,
                orders.size() * 1e9 / placed.lastedNanos(),
                orders.size() * 1e9 / last,
                Latency.ofNanos(orders.stream().mapToLong(order -> order.acceptedNanos() - order.dueNanos())),
                Latency.ofNanos(IntStream.range(0, orders.size())
                        .mapToLong(n -> confirmedNanos[n] - orders.get(n).dueNanos())),
                cpuMsPerOrder);
    }
}
