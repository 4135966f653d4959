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
 * Readiness of the keys that tokens are checked by. An issuer that is away matters only to an instance that has never heard it: it can let
 * nobody in, and must not take the place of one that can.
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
        IssuerKeys.Condition condition = keys.condition();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("issuer", condition.trouble() == null ? "up" : "down: " + condition.trouble());
        details.put("keys", condition.told() == null ? "unknown" : "as of " + condition.told());
        return Publishers.just(
                HealthResult.builder("tokens", condition.told() == null ? HealthStatus.DOWN : HealthStatus.UP)
                        .details(details)
                        .build());
    }
}
