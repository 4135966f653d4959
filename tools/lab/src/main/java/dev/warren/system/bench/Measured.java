package dev.warren.system.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.HdrHistogram.Histogram;

/**
 * What one stint has shown.
 *
 * @param acceptedPerSecond orders accepted, from the first that was due to the last answer
 * @param ordersPerSecond orders confirmed, from the first that was due to the last confirmation
 * @param cpuMsPerOrder by process, until all that follows from the orders was done
 */
record Measured(
        Stint stint,
        double acceptedPerSecond,
        double ordersPerSecond,
        Latency accepted,
        Latency confirmed,
        Map<String, Double> cpuMsPerOrder) {

    /** @param confirmed when each order was */
    static Measured of(
            Stint stint, Driver.Placed placed, Map<UUID, Instant> confirmed, Map<String, Double> cpuMsPerOrder) {
        long[] confirmedNanos = placed.orders().stream()
                .mapToLong(order -> Duration.between(placed.from(), confirmed.get(order.id()))
                        .toNanos())
                .toArray();
        long last = Arrays.stream(confirmedNanos).max().orElseThrow();
        var orders = placed.orders();
        return new Measured(
                stint,
                orders.size() * 1e9 / placed.lastedNanos(),
                orders.size() * 1e9 / last,
                Latency.ofNanos(orders.stream().mapToLong(order -> order.acceptedNanos() - order.dueNanos())),
                Latency.ofNanos(IntStream.range(0, orders.size())
                        .mapToLong(n -> confirmedNanos[n] - orders.get(n).dueNanos())),
                cpuMsPerOrder);
    }

    /**
     * How long something took, each time of many; to a microsecond or one part in a thousand, whichever is more. Times run from when an order was due
     * and not from when it left, so nothing has to be made up for what a stalled driver did not ask.
     */
    record Latency(Histogram micros) {
        private static final long LONGEST = TimeUnit.HOURS.toMicros(1);
        private static final int DIGITS = 3;
        private static final int STEPS_PER_HALF = 10;

        /** The percentiles that are reported. */
        private static final List<String> PERCENTILES = List.of("p50", "p90", "p99", "p99.9", "max");

        static Latency ofNanos(LongStream times) {
            var micros = new Histogram(LONGEST, DIGITS);
            times.forEach(time -> micros.recordValue(Math.clamp(TimeUnit.NANOSECONDS.toMicros(time), 0, LONGEST)));
            return new Latency(micros);
        }

        /** Milliseconds by {@code p50}, {@code p90}, {@code p99}, {@code p99.9} and {@code max}. */
        Map<String, Double> millis() {
            var millis = new LinkedHashMap<String, Double>();
            PERCENTILES.forEach(name -> {
                double percentile = name.equals("max") ? 100 : Double.parseDouble(name.substring(1));
                millis.put(name, micros.getValueAtPercentile(percentile) / 1e3);
            });
            return millis;
        }

        /** So many percent took no longer. */
        record Step(double percent, double millis) {}

        /** From the shortest to the longest, in ever smaller shares. */
        Stream<Step> steps() {
            // Mapped one by one: the iterator gives the same object each time.
            return StreamSupport.stream(micros.percentiles(STEPS_PER_HALF).spliterator(), false)
                    .map(it -> new Step(it.getPercentileLevelIteratedTo(), it.getValueIteratedTo() / 1e3));
        }

        Latency plus(Latency other) {
            var sum = micros.copy();
            sum.add(other.micros);
            return new Latency(sum);
        }
    }
}
