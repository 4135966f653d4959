package dev.warren.edge.beans;

import dev.warren.Warren;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.management.health.indicator.annotation.Readiness;
import jakarta.inject.Singleton;
import org.reactivestreams.Publisher;

/** Reports {@link Warren#isReady} as readiness, with the details of {@link Warren#health}. */
@Singleton
@Readiness
@Requires(beans = Warren.class)
final class MessagingHealth implements HealthIndicator {

    private final Warren warren;

    MessagingHealth(Warren warren) {
        this.warren = warren;
    }

    @Override
    public Publisher<HealthResult> getResult() {
        return Publishers.just(HealthResult.builder("messaging", warren.isReady() ? HealthStatus.UP : HealthStatus.DOWN)
                .details(warren.health())
                .build());
    }
}
