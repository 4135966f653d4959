package dev.warren.users;

import dev.warren.edge.support.ExpiringRows;
import dev.warren.edge.support.Ranges;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Factory;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.inject.Singleton;
import java.time.Duration;

/** What is cleaned away of users. */
@Factory
final class KeyRetention {

    @Singleton
    ExpiringRows idempotencyKeys(RetentionSettings settings) {
        return ExpiringRows.deleted("registrations", "registered_at", settings.idempotencyRetention());
    }

    /**
     * Retention of data related to users, under {@code users}.
     *
     * @param idempotencyRetention how long an idempotency key is kept after its user is registered, 1 d to 3650 d
     */
    @ConfigurationProperties("users")
    record RetentionSettings(@Bindable(defaultValue = "30d") Duration idempotencyRetention) {

        RetentionSettings {
            Ranges.require(
                    "users.idempotency-retention", idempotencyRetention, Duration.ofDays(1), Duration.ofDays(3650));
        }
    }
}
