package dev.warren.orders.storage;

import dev.warren.edge.support.ExpiringRows;
import dev.warren.edge.support.Ranges;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Factory;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.inject.Singleton;
import java.time.Duration;

/** What is cleaned away of orders. */
@Factory
final class Retention {

    @Singleton
    ExpiringRows idempotencyKeys(RetentionSettings settings) {
        return ExpiringRows.emptied("orders", "idempotency_key", "placed_at", settings.idempotencyRetention());
    }

    @Singleton
    ExpiringRows searches(RetentionSettings settings) {
        return ExpiringRows.deleted("searches", "at", settings.searchRetention());
    }

    @Singleton
    ExpiringRows timelines(RetentionSettings settings) {
        return ExpiringRows.deleted("order_events", "handled_at", settings.timelineRetention());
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
            Ranges.require("orders.idempotency-retention", idempotencyRetention, LEAST, MOST);
            Ranges.require("orders.timeline-retention", timelineRetention, LEAST, MOST);
            Ranges.require("orders.search-retention", searchRetention, LEAST, MOST);
        }
    }
}
