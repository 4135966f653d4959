package dev.warren.micronaut;

import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.management.health.indicator.annotation.Liveness;
import jakarta.inject.Singleton;
import org.reactivestreams.Publisher;

/** Reports Warren's liveness as the health component {@code warrenLiveness}. */
@Singleton
@Liveness
@Requires(classes = HealthIndicator.class)
@Requires(property = Backend.ENABLED, notEquals = "false")
final class WarrenLiveness implements HealthIndicator {

    private final WarrenTemplate template;

    WarrenLiveness(WarrenTemplate template) {
        this.template = template;
    }

    @Override
    public Publisher<HealthResult> getResult() {
        HealthStatus status = template.warren().isAlive() ? HealthStatus.UP : HealthStatus.DOWN;
        return Publishers.just(HealthResult.builder("warrenLiveness", status).build());
    }
}
