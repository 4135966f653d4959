package dev.warren.orders.shipping;

/** Why a confirmed order cannot be fulfilled now. */
public enum ShippingHold {
    /** Its whole payment has been refunded, or is being refunded. */
    REFUNDED,
    /** Its payment is disputed, or nothing remains of it after a lost dispute. */
    DISPUTED,
    /** payment-service did not reply. */
    UNKNOWN
}
