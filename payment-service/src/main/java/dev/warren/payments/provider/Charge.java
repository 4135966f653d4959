package dev.warren.payments.provider;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * Money to be taken.
 *
 * @param method how the user pays, in the provider's words
 * @param attempt which method of this order that is, from 1
 * @param reference what the provider has opened for the order; null before that
 * @param returnUrl where the customer returns after authenticating; null for the default
 * @param isSubmitted whether the provider has already answered this attempt, so that only its progress is wanted
 * @param checkoutHash is stored with the payment at the provider before money moves; null if the order has none
 * @param orderReference the shop's own cart or order number, which is stored like the hash; null if the order has none
 */
public record Charge(
        OrderId orderId,
        UserId userId,
        Money amount,
        String method,
        int attempt,
        @Nullable String reference,
        @Nullable String returnUrl,
        boolean isSubmitted,
        @Nullable String checkoutHash,
        @Nullable String orderReference) {

    public Charge(
            OrderId orderId, UserId userId, Money amount, String method, int attempt, @Nullable String reference) {
        this(orderId, userId, amount, method, attempt, reference, null, false, null, null);
    }

    /** The idempotency key until there is a reference: one for each order, whatever becomes of this service's memory. */
    public String key() {
        return "capture-" + orderId;
    }
}
