package dev.warren.system.bench.runner;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.HdrHistogram.Histogram;

/** A distribution of times, exact to a microsecond or one part in a thousand, whichever is more. */
public record Latency(Histogram micros) {
    private static final long LONGEST = TimeUnit.HOURS.toMicros(1);
    private static final int DIGITS = 3;
    private static final int STEPS_PER_HALF = 10;

    /** The percentiles that are reported. */
    private static final List<String> PERCENTILES = List.of("p50", "p90", "p99", "p99.9", "max");

    public static Latency ofNanos(LongStream times) {
        var micros = new Histogram(LONGEST, DIGITS);
        times.forEach(time -> micros.recordValue(Math.clamp(TimeUnit.NANOSECONDS.toMicros(time), 0, LONGEST)));
        return new Latency(micros);
    }

    /** Milliseconds by {@code p50}, {@code p90}, {@code p99}, {@code p99.9} and {@code max}. */
    public Map<String, Double> millis() {
        var millis = new LinkedHashMap<String, Double>();
        PERCENTILES.forEach(name -> {
            double percentile = name.equals("max") ? 100 : Double.parseDouble(name.substring(1));
            millis.put(name, micros.getValueAtPercentile(percentile) / 1e3);
        });
        return millis;
    }

    /** A percentile and its time. */
    public record Step(double percent, double millis) {}

    /** Returns ascending percentiles, which are denser towards the maximum. */
    public Stream<Step> steps() {
        // Mapped one by one: the iterator gives the same object each time.
        return StreamSupport.stream(micros.percentiles(STEPS_PER_HALF).spliterator(), false)
                .map(it -> new Step(it.getPercentileLevelIteratedTo(), it.getValueIteratedTo() / 1e3));
    }

    public Latency plus(Latency other) {
        var sum = micros.copy();
        sum.add(other.micros);
        return new Latency(sum);
    }
}
