package dev.warren.system.reconcile;

import java.time.Instant;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * One point in which the shop and Stripe disagree.
 *
 * @param payment the ID of the PaymentIntent; null if the order has none
 * @param created when Stripe created the PaymentIntent; null if Stripe has none
 * @param refundable what Stripe holds of a paid, undisputed payment that the shop has not recorded, if its order is
 *     missing or cancelled; otherwise null
 */
public record Difference(
        Kind kind,
        UUID order,
        @Nullable String payment,
        @Nullable Instant created,
        String inShop,
        String atStripe,
        @Nullable Money refundable) {

    public enum Kind {
        NO_ORDER("Payment without an order"),
        NOT_RECORDED("Payment not recorded"),
        HELD("Payment held"),
        NOT_AT_STRIPE("Payment not at Stripe"),
        NOT_PAID("Order not paid"),
        NOT_REFUNDED("Order not refunded"),
        STATUS("Different status"),
        AMOUNT("Different amount"),
        REFUND("Different refund"),
        DISPUTE("Different dispute");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    @Override
    public String toString() {
        return "%s: %sorder %s. Stripe has %s. The shop has %s."
                .formatted(kind.label(), payment == null ? "" : payment + ", ", order, atStripe, inShop);
    }
}
