package dev.warren.system.bench;

import dev.warren.local.errors.LocalException;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.check.collect.Shares;
import dev.warren.system.http.Edge;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The system that is measured.
 *
 * @param token an operator's, if the system asks for tokens
 * @param shop present in the live setting
 * @param pids its processes, by the names under which their CPU time is reported
 * @param metricsAge the longest age of its broker's metrics
 */
record Subject(
        URI orderService,
        Optional<String> token,
        Edge users,
        Optional<LiveShop> shop,
        LiveSystem live,
        Map<String, Long> pids,
        Duration metricsAge) {

    /** By default, the broker updates its metrics every five seconds. */
    static final Duration DEFAULT_METRICS_AGE = Duration.ofSeconds(6);

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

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

    /**
     * Waits until the shop is idle, and checks that no order was lost or handled twice.
     *
     * @param applies selects the violations to report
     * @return the violations, or why the check failed, because the figures are worth reporting in either case
     */
    List<String> checkConsistency(Predicate<Violation> applies) {
        var findings = new ArrayList<String>();
        new Quiescence(live, metricsAge).await(IDLE_TIMEOUT).forEach(it -> findings.add(it.toString()));
        try {
            Shares.check(live, Limits.DEFAULT, it -> {
                if (applies.test(it)) {
                    findings.add(it.toString());
                }
            });
        } catch (LocalException e) {
            findings.add(e.getMessage());
        }
        return findings;
    }
}
