package dev.warren.edge.beans;

import dev.warren.Warren;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.management.health.indicator.annotation.Liveness;
import jakarta.inject.Singleton;
import org.reactivestreams.Publisher;

/** Liveness of the runtime: down if a background job cannot be started again, so that only a restart helps. */
@Singleton
@Liveness
@Requires(beans = Warren.class)
final class MessagingLiveness implements HealthIndicator {

    private final Warren warren;

    MessagingLiveness(Warren warren) {
        this.warren = warren;
    }

    @Override
    public Publisher<HealthResult> getResult() {
        boolean isAlive = warren.isAlive();
        return Publishers.just(HealthResult.builder("batches", isAlive ? HealthStatus.UP : HealthStatus.DOWN)
                .details(isAlive ? "running" : "a background job cannot run; see the log, and restart the service")
                .build());
    }
}
