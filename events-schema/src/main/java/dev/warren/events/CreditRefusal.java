package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Why no credit was reserved for an order.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public enum CreditRefusal {
    UNKNOWN_USER,
    INSUFFICIENT_CREDIT,
    CURRENCY_MISMATCH,
    /** A value that a later release has added. It is read, and never published. */
    UNRECOGNIZED
}
