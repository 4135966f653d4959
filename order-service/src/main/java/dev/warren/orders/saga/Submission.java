package dev.warren.orders.saga;

import dev.warren.edge.caching.ExpectedVersion;
import org.jspecify.annotations.Nullable;

/**
 * What every change of an order states besides its own fields.
 *
 * @param key the idempotency key, or null
 * @param version what the sender saw
 * @param author the name in the token of staff or a warehouse; null for a customer, and in an unsecured shop
 */
public record Submission(
        @Nullable String key,
        ExpectedVersion version,
        @Nullable String author) {

    public static final Submission PLAIN = of(null, null);

    public static Submission of(@Nullable String key, @Nullable Long version) {
        return new Submission(key, new ExpectedVersion(version, null), null);
    }

    public Submission by(@Nullable String name) {
        return new Submission(key, version, name);
    }
}
