package dev.warren.orders.shipping;

/** Why a confirmed order cannot be fulfilled now. */
public enum ShippingHold {
    /**
     * Its whole payment has been refunded or is owed to the customer, or at least the worth of its open units has gone
     * back without naming units.
     */
    REFUNDED,
    /** Its payment is disputed, or nothing remains of it after a lost dispute. */
    DISPUTED,
    /** It was paid in Stripe's test mode and the shop is live, or the reverse. */
    OTHER_MODE,
    /** payment-service did not reply. */
    UNKNOWN
}
