package dev.warren.events;

import java.util.List;
import java.util.UUID;

/** Asks which of these orders must not be shipped, because their money has gone back or is contested. */
public record PaymentHolds(List<UUID> orderIds) {

    public static final int MOST_ORDERS = 500;

    public PaymentHolds {
        orderIds = List.copyOf(Checks.present("orderIds", orderIds));
        Checks.between("orderIds length", orderIds.size(), 1, MOST_ORDERS);
    }

    /**
     * An order is in at most one of the lists.
     *
     * @param refunded the orders whose whole payment has been refunded, or is being refunded
     * @param disputed the orders that have an open dispute, or of whose payment nothing remains after a lost one
     */
    public record Found(List<UUID> refunded, List<UUID> disputed) {
        public Found {
            refunded = List.copyOf(Checks.present("refunded", refunded));
            disputed = List.copyOf(Checks.present("disputed", disputed));
        }
    }
}
