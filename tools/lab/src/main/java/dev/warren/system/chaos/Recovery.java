package dev.warren.system.chaos;

import dev.warren.system.chaos.Sampler.Sample;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Computes how long the throughput takes to recover from a fault. */
final class Recovery {
    private static final Duration WINDOW = Duration.ofSeconds(4);
    private static final double ENOUGH = 0.95;

    private Recovery() {}

    /**
     * Returns the time from the start of a fault to the end of the last window of four seconds with a throughput below
     * 95 %, or zero if there was none. Returns empty if the next fault begins before a window has shown a recovery.
     *
     * @param perSecond the rate at which orders are placed
     */
    static Optional<Duration> of(List<Sample> samples, double perSecond, Duration begun, Duration until) {
        Optional<Duration> recovered = Optional.empty();
        for (Sample from : samples) {
            Duration end = from.at().plus(WINDOW);
            if (end.compareTo(begun) <= 0 || end.compareTo(until) > 0) {
                continue;
            }
            Sample to = at(samples, end);
            double expected = perSecond * to.at().minus(from.at()).toMillis() / 1e3;
            if (to.ended() - from.ended() < Math.floor(expected * ENOUGH)) {
                recovered = Optional.empty();
            } else if (recovered.isEmpty()) {
                recovered = Optional.of(from.at().compareTo(begun) <= 0 ? Duration.ZERO : end.minus(begun));
            }
        }
        return recovered;
    }

    private static Sample at(List<Sample> samples, Duration time) {
        return samples.stream()
                .filter(sample -> sample.at().compareTo(time) >= 0)
                .findFirst()
                .orElseGet(samples::getLast);
    }
}
