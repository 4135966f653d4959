package dev.warren.orders.shipping;

import dev.warren.events.PaymentHolds;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Returns;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Derives from a reply of payment-service whether an order may be shipped. Pure. */
public final class HoldRules {

    private HoldRules() {}

    public static boolean canBeHeld(Order order) {
        return order instanceof Order.Confirmed
                && order.fulfilledAt() == null
                && !order.purchase().total().isZero();
    }

    /** A refund does not hold free units, such as a gift that remains after the paid lines were cancelled. */
    public static Optional<ShippingHold> hold(Order order, PaymentHolds.Found found) {
        if (!canBeHeld(order)) {
            return Optional.empty();
        }
        UUID id = order.id().value();
        if (found.otherMode().contains(id)) {
            return Optional.of(ShippingHold.OTHER_MODE);
        }
        if (found.disputed().contains(id)) {
            return Optional.of(ShippingHold.DISPUTED);
        }
        Money unassigned = unassigned(order, found);
        boolean isRefunded = found.refunded().contains(id);
        if (!isRefunded && unassigned.isZero()) {
            return Optional.empty();
        }
        Money open = Returns.worthOfOpenUnits(order);
        return open.isPositive() && (isRefunded || !unassigned.isLessThan(open))
                ? Optional.of(ShippingHold.REFUNDED)
                : Optional.empty();
    }

    /** Returns the hold that forbids a shipment, unless an operator has named that very hold in {@code despite}. */
    public static Optional<ShippingHold> obstacle(
            Order order, PaymentHolds.Found found, @Nullable ShippingHold despite) {
        return hold(order, found).filter(it -> it != despite);
    }

    /** Returns what has gone back of the order's payment without naming units. */
    public static Money unassigned(Order order, PaymentHolds.Found found) {
        return found.unassigned().stream()
                .filter(it -> it.orderId().equals(order.id().value()))
                .map(PaymentHolds.Unassigned::amount)
                .findFirst()
                .orElseGet(() -> Money.zero(order.purchase().total().getCurrencyUnit()));
    }

    /**
     * Returns the rejection of a return whose sender saw other unassigned money, as {@code CODE: sentence}.
     *
     * @param expected null if the sender did not state it
     */
    public static Optional<String> mismatch(Order order, Money unassigned, @Nullable Money expected) {
        if (expected == null || expected.equals(unassigned)) {
            return Optional.empty();
        }
        return Optional.of(
                "PAYMENT_CHANGED: %s of order %s has gone back without naming units, not %s. Read its payment again"
                        .formatted(unassigned, order.id(), expected));
    }
}
