package dev.warren.edge.security;

import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.management.health.indicator.annotation.Readiness;
import jakarta.inject.Singleton;
import java.util.LinkedHashMap;
import java.util.Map;
import org.reactivestreams.Publisher;

/**
 * Reports an instance as not ready until it has fetched the issuer's keys. It could admit no caller, and must not
 * replace an instance that can.
 */
@Singleton
@Readiness
@Requires(beans = IssuerKeys.class)
final class IssuerHealth implements HealthIndicator {

    private final IssuerKeys keys;

    IssuerHealth(IssuerKeys keys) {
        this.keys = keys;
    }

    @Override
    public Publisher<HealthResult> getResult() {
        IssuerKeys.State state = keys.state();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("issuer", state.failure() == null ? "up" : "down: " + state.failure());
        details.put("keys", state.fetchedAt() == null ? "unknown" : "as of " + state.fetchedAt());
        return Publishers.just(
                HealthResult.builder("tokens", state.fetchedAt() == null ? HealthStatus.DOWN : HealthStatus.UP)
                        .details(details)
                        .build());
    }
}
