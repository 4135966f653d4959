package dev.warren.edge.beans;

import dev.warren.messaging.Messaging;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.management.health.indicator.annotation.Readiness;
import jakarta.inject.Singleton;
import org.reactivestreams.Publisher;

/** Readiness of the runtime: whether {@link Messaging#isReady} says so, and what it says of its parts. */
@Singleton
@Readiness
@Requires(beans = Messaging.class)
final class MessagingHealth implements HealthIndicator {

    private final Messaging messaging;

    MessagingHealth(Messaging messaging) {
        this.messaging = messaging;
    }

    @Override
    public Publisher<HealthResult> getResult() {
        Object details = messaging.engine().started().isPresent()
                ? messaging.health()
                : "the messaging service has not been started";
        return Publishers.just(
                HealthResult.builder("messaging", messaging.isReady() ? HealthStatus.UP : HealthStatus.DOWN)
                        .details(details)
                        .build());
    }
}
