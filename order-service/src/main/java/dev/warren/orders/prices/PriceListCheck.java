package dev.warren.orders.prices;

import io.micronaut.context.annotation.Requires;
import io.micronaut.scheduling.annotation.Scheduled;
import io.micronaut.security.config.SecurityConfiguration;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once after the start if the customers of a secured shop can choose their own prices. */
@Singleton
@Requires(beans = SecurityConfiguration.class)
final class PriceListCheck {

    private static final Logger log = LoggerFactory.getLogger(PriceListCheck.class);

    private final Prices prices;
    private volatile boolean isDone;

    PriceListCheck(Prices prices) {
        this.prices = prices;
    }

    /** Repeats until the table can be read, because the service starts before its database is available and migrated. */
    @Scheduled(fixedDelay = "5s")
    void check() {
        try {
            if (!isDone && !prices.exist()) {
                log.warn("There is no price list, so every caller chooses the prices of its orders. Import one before"
                        + " you go live; see docs/operations/go-live.md");
            }
            isDone = true;
        } catch (SQLException e) {
            log.debug("Could not check for a price list yet: {}", e.getMessage());
        }
    }
}
