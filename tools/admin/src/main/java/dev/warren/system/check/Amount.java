package dev.warren.system.check;

import org.jspecify.annotations.Nullable;

/**
 * An amount of money in whole minor units. The checker shares no money type with the services.
 *
 * @param minor such as cents
 * @param currency ISO 4217
 */
public record Amount(long minor, String currency) {

    /** Returns the minor units, or zero for null. */
    static long orZero(@Nullable Amount it) {
        return it == null ? 0 : it.minor;
    }

    @Override
    public String toString() {
        return minor + " minor units of " + currency;
    }
}
