package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Why no payment was captured for an order.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public enum PaymentRefusal {
    DECLINED_BY_PROVIDER,
    /** The order's cancellation arrived before its payment request. */
    ORDER_CANCELLED,
    /** A value that a later release has added. It is read, and never published. */
    UNRECOGNIZED
}
