package dev.warren.events;

import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Asks which of these orders must not be shipped, because their money has gone back or is contested. */
public record PaymentHolds(List<UUID> orderIds) {

    public static final int MOST_ORDERS = 500;

    public PaymentHolds {
        orderIds = List.copyOf(Checks.present("orderIds", orderIds));
        Checks.between("orderIds length", orderIds.size(), 1, MOST_ORDERS);
    }

    /**
     * An order is in at most one of {@code refunded} and {@code disputed}. The other lists are optional in a message,
     * and never null here.
     *
     * @param refunded the orders whose whole payment has been refunded, or is being refunded
     * @param disputed the orders that have an open dispute, or of whose payment nothing remains after a lost one
     * @param unassigned one entry for each order whose payment has such money
     * @param otherMode the orders that were paid in the provider's test mode while the shop is live, or the reverse
     */
    public record Found(List<UUID> refunded, List<UUID> disputed, List<Unassigned> unassigned, List<UUID> otherMode) {
        public Found(
                List<UUID> refunded,
                List<UUID> disputed,
                @Nullable List<Unassigned> unassigned,
                @Nullable List<UUID> otherMode) {
            this.refunded = List.copyOf(Checks.present("refunded", refunded));
            this.disputed = List.copyOf(Checks.present("disputed", disputed));
            this.unassigned = unassigned == null ? List.of() : List.copyOf(unassigned);
            this.otherMode = otherMode == null ? List.of() : List.copyOf(otherMode);
        }

        public Found(List<UUID> refunded, List<UUID> disputed) {
            this(refunded, disputed, null, null);
        }
    }

    /** The money of a payment that went back without naming units, such as a refund by amount or a chargeback. */
    public record Unassigned(UUID orderId, Money amount) {
        public Unassigned {
            Checks.present("orderId", orderId);
            Checks.notNegative("amount", amount);
        }
    }
}
