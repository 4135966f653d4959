package dev.warren.micronaut;

import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.management.health.indicator.annotation.Readiness;
import jakarta.inject.Singleton;
import org.reactivestreams.Publisher;

/** Reports Warren's readiness as the health component {@code warren}. */
@Singleton
@Readiness
@Requires(classes = HealthIndicator.class)
@Requires(property = Backend.ENABLED, notEquals = "false")
final class WarrenHealth implements HealthIndicator {

    private final WarrenTemplate template;

    WarrenHealth(WarrenTemplate template) {
        this.template = template;
    }

    @Override
    public Publisher<HealthResult> getResult() {
        var warren = template.warren();
        return Publishers.just(HealthResult.builder("warren", warren.isReady() ? HealthStatus.UP : HealthStatus.DOWN)
                .details(warren.health())
                .build());
    }
}
