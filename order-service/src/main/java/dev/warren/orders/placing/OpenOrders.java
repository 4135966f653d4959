package dev.warren.orders.placing;

import dev.warren.edge.beans.ServiceHost;
import dev.warren.edge.settings.Live;
import dev.warren.edge.settings.LiveSettings;
import dev.warren.edge.support.Ranges;
import dev.warren.messaging.UnavailableException;
import dev.warren.orders.storage.Orders;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Context;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.scheduling.annotation.Scheduled;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How many orders are neither confirmed nor cancelled, in all instances together. When there are as many
 * as {@code orders.open-limit}, they come in faster than they are worked off: no further one is taken until there are fewer. They are counted
 * every second, so there may be more by what is placed in one. Thread-safe.
 */
@Context
final class OpenOrders {

    private static final Logger log = LoggerFactory.getLogger(OpenOrders.class);
    private static final int TICKS_AT_REST = 30;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private final Orders orders;
    private final Supplier<PlacingSettings> settings;
    private final ServiceHost host;
    private volatile int open;
    private volatile boolean full;
    private long ticks;

    OpenOrders(Orders orders, PlacingSettings settings, LiveSettings live, ServiceHost host, MeterRegistry meters) {
        this.host = host;
        this.orders = orders;
        this.settings = live.follow(settings);
        Gauge.builder("warren.orders.open", () -> open)
                .description("Number of orders that are neither confirmed nor cancelled")
                .register(meters);
    }

    @Scheduled(fixedDelay = "1s")
    void count() {
        // An open order has a deadline, and whichever instance took it, a near one ends the rest.
        if (open == 0 && host.isIdle() && ticks++ % TICKS_AT_REST != 0) {
            return;
        }
        try {
            boolean wasFull = full;
            int limit = settings.get().openLimit();
            open = orders.open(limit);
            full = open >= limit;
            if (full && !wasFull) {
                log.warn(
                        "{} orders are open, which is the limit set by orders.open-limit. New orders are"
                                + " refused with 503 until some are confirmed or cancelled.",
                        open);
            } else if (wasFull && !full) {
                log.info("{} orders are open, which is below orders.open-limit. New orders are accepted again.", open);
            }
        } catch (SQLException e) {
            // While the database is unavailable, no order is accepted anyway.
            log.debug("Could not count open orders: {}", e.getMessage());
        }
    }

    /** @throws UnavailableException if there are too many */
    void requireRoom() {
        if (full) {
            throw new UnavailableException(
                    open + " orders are open, which is the limit set by orders.open-limit", RETRY_AFTER, null);
        }
    }

    /**
     * The limit on open orders, under {@code orders}.
     *
     * @param openLimit the maximum number of orders that are neither confirmed nor cancelled, 1 to 10,000,000; at the
     *     limit, new orders are refused with 503
     */
    @Live
    @ConfigurationProperties("orders")
    record PlacingSettings(@Bindable(defaultValue = "50000") int openLimit) {

        PlacingSettings {
            Ranges.require("orders.open-limit", openLimit, 1, 10_000_000);
        }
    }
}
