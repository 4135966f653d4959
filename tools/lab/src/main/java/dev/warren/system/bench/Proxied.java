package dev.warren.system.bench;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The results of orders at a low rate while the services reach the database through proxies.
 *
 * @param delay what the proxies added to each round trip
 * @param roundTripsPerOrder by service, and their {@code total}
 */
record Proxied(Duration delay, Measured measured, Map<String, Double> roundTripsPerOrder) {

    /** Orders per second. At this rate orders do not overlap, so batches do not hide round trips. */
    static final int RATE = 10;

    static Proxied of(Duration delay, Measured measured, Map<String, Long> before, Map<String, Long> after) {
        var each = new LinkedHashMap<String, Double>();
        double orders = measured.stint().orders();
        after.forEach((service, count) -> each.put(service, (count - before.getOrDefault(service, 0L)) / orders));
        each.put("total", each.values().stream().mapToDouble(it -> it).sum());
        return new Proxied(delay, measured, each);
    }

    double delayMillis() {
        return delay.toNanos() / 1e6;
    }

    /** Returns a text such as {@code 10 orders/s, database 1 ms away}. */
    String load() {
        return "%s, database %s ms away"
                .formatted(
                        measured.stint().name(),
                        BigDecimal.valueOf(delayMillis()).stripTrailingZeros().toPlainString());
    }
}
