package dev.warren.edge.discovery;

import dev.warren.edge.discovery.Balancer.Strategy;
import dev.warren.internal.support.Settings;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import java.time.Duration;

/**
 * Load balancing across the instances of a service, under {@code warren.gateway.balancing}.
 *
 * @param strategy How an instance is chosen: {@code round-robin}, {@code random}, {@code least-busy} (the fewest
 *     unanswered requests from this gateway) or {@code same-caller} (by the header {@code X-Warren-Caller}, or else the
 *     caller's token or address).
 * @param ejection How long the gateway avoids an instance after its first failure, 10 ms to 1 min. The time doubles
 *     with each consecutive failure.
 * @param longestEjection The upper limit of the ejection time, up to 10 min.
 */
@ConfigurationProperties("warren.gateway.balancing")
record BalancingSettings(
        @Bindable(defaultValue = "round-robin") Strategy strategy,
        @Bindable(defaultValue = "1s") Duration ejection,
        @Bindable(defaultValue = "30s") Duration longestEjection) {

    BalancingSettings {
        Settings.between("warren.gateway.balancing.ejection", ejection, Duration.ofMillis(10), Duration.ofMinutes(1));
        Settings.between(
                "warren.gateway.balancing.longest-ejection", longestEjection, ejection, Duration.ofMinutes(10));
    }
}
