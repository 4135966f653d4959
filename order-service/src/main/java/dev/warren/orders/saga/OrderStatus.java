package dev.warren.orders.saga;

/** The status of an order. */
public enum OrderStatus {
    // In the sequence in which an order passes them: the metrics show the step from each to the next.
    PLACED,
    CREDIT_RESERVED,
    CONFIRMED,
    CANCELLED;

    /** Whether it is neither confirmed nor cancelled yet. */
    public boolean isOpen() {
        return this != CONFIRMED && this != CANCELLED;
    }
}
