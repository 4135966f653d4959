package dev.warren.orders.saga;

import dev.warren.edge.settings.Live;
import dev.warren.edge.support.Ranges;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import java.time.Duration;

/**
 * How long an order waits before it is cancelled, under {@code orders}; 1 ms to 24 h each.
 *
 * @param creditDeadline how long an order waits for its credit reservation, measured from when it is placed
 * @param paymentDeadline how long an order waits for its payment, measured from when the payment is requested
 */
@Live
@ConfigurationProperties("orders")
public record Deadlines(
        @Bindable(defaultValue = "5m") Duration creditDeadline,
        @Bindable(defaultValue = "15m") Duration paymentDeadline) {

    private static final Duration LEAST = Duration.ofMillis(1);
    private static final Duration MOST = Duration.ofHours(24);

    public Deadlines {
        Ranges.require("orders.credit-deadline", creditDeadline, LEAST, MOST);
        Ranges.require("orders.payment-deadline", paymentDeadline, LEAST, MOST);
    }
}
