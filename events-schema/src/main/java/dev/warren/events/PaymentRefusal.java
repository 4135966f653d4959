package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** Why nothing was captured for an order. */
@API(status = STABLE)
public enum PaymentRefusal {
    DECLINED_BY_PROVIDER,
    /** The cancellation arrived before the request. */
    ORDER_CANCELLED
}
