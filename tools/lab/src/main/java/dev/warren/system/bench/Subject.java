package dev.warren.system.bench;

import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.http.Edge;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The system that is measured.
 *
 * @param token an operator's, if the system asks for tokens
 * @param shop present in the live setting
 * @param pids its processes, by the names under which their CPU time is reported
 * @param figuresAge how old the figures of its broker may be
 */
public record Subject(
        URI front,
        Optional<String> token,
        Edge users,
        Optional<LiveShop> shop,
        LiveSystem live,
        Map<String, Long> pids,
        Duration figuresAge) {

    /** By default, the broker updates its metrics every five seconds. */
    static final Duration USUAL_FIGURES_AGE = Duration.ofSeconds(6);

    Setting setting() {
        return shop.isPresent() ? Setting.LIVE : Setting.ENGINE;
    }

    /** A metric, summed up over all instances and labels. */
    double sum(String metric) {
        return sum("", metric);
    }

    /** The same over the instances of one service. */
    double sum(String service, String metric) {
        return live.edges().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(service))
                .mapToDouble(entry ->
                        Work.Metrics.of(entry.getKey(), entry.getValue()).sum(metric))
                .sum();
    }
}
