package dev.warren.orders.shipping;

/** Why a confirmed order cannot be fulfilled now. */
public enum ShippingHold {
    /** Its whole payment has been refunded, is being refunded, or is still owed after a refund failed. */
    REFUNDED,
    /** Its payment is disputed, or nothing remains of it after a lost dispute. */
    DISPUTED,
    /** payment-service did not reply. */
    UNKNOWN
}
