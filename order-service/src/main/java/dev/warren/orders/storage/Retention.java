package dev.warren.orders.storage;

import dev.warren.internal.jdbc.AgedRows;
import dev.warren.internal.support.Settings;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Factory;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.inject.Singleton;
import java.time.Duration;

/** What is cleaned away of orders. */
@Factory
final class Retention {

    @Singleton
    AgedRows idempotencyKeys(RetentionSettings settings) {
        return AgedRows.emptied("orders", "idempotency_key", "placed_at", settings.idempotencyRetention());
    }

    @Singleton
    AgedRows searches(RetentionSettings settings) {
        return AgedRows.deleted("searches", "at", settings.searchRetention());
    }

    @Singleton
    AgedRows timelines(RetentionSettings settings) {
        return AgedRows.deleted("order_events", "handled_at", settings.timelineRetention());
    }

    /**
     * Retention of data related to orders, under {@code orders}; 1 d to 3650 d each. The orders themselves are never
     * deleted.
     *
     * @param idempotencyRetention how long an idempotency key is kept after its order is placed
     * @param timelineRetention how long an event stays in an order's timeline after it is handled
     * @param searchRetention how long entries in the audit log of searches are kept
     */
    @ConfigurationProperties("orders")
    record RetentionSettings(
            @Bindable(defaultValue = "30d") Duration idempotencyRetention,
            @Bindable(defaultValue = "90d") Duration timelineRetention,
            @Bindable(defaultValue = "365d") Duration searchRetention) {

        private static final Duration LEAST = Duration.ofDays(1);
        private static final Duration MOST = Duration.ofDays(3650);

        RetentionSettings {
            Settings.between("orders.idempotency-retention", idempotencyRetention, LEAST, MOST);
            Settings.between("orders.timeline-retention", timelineRetention, LEAST, MOST);
            Settings.between("orders.search-retention", searchRetention, LEAST, MOST);
        }
    }
}
