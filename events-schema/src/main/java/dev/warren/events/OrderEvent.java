package dev.warren.events;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The events that order-service publishes.
 *
 * @since 0.1.0
 */
public sealed interface OrderEvent extends Event {

    OrderId orderId();

    UserId userId();

    @Override
    default UUID subject() {
        return orderId().value();
    }

    @Override
    default Optional<OrderId> order() {
        return Optional.of(orderId());
    }

    /**
     * What was ordered. An order that is not free publishes it as its first event.
     */
    sealed interface Placement extends OrderEvent {

        List<OrderItem> items();

        Money total();

        String deliveryCountry();
    }

    /**
     * An order was accepted. Its total is the sum of its items, which all have the same currency.
     *
     * @param deliveryCountry an ISO 3166-1 alpha-2 code, or {@link #UNKNOWN_COUNTRY}
     */
    record OrderPlaced(
            OrderId orderId,
            UserId userId,
            List<OrderItem> items,
            Money total,
            PaymentMethod paymentMethod,
            String deliveryCountry)
            implements OrderEvent, Placement {

        /** The code for an unknown delivery country. ISO 3166-1 never assigns it to a country. */
        public static final String UNKNOWN_COUNTRY = "ZZ";

        public OrderPlaced {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Money sum = OrderItem.total(items);
            items = List.copyOf(items);
            Checks.positive("total", total);
            Checks.sumOfItems(total, sum);
            Checks.present("paymentMethod", paymentMethod);
            Checks.country("deliveryCountry", deliveryCountry);
        }
    }

    /**
     * Credit was reserved for the order, and payment-service should now capture the amount.
     *
     * @param paymentMethod the payment provider's token for the payment method, in lowercase
     * @param exactToken the token in its original case, or null if it has no uppercase letters
     * @param returnUrl the page to which the customer returns after authenticating, or null for the shop's default
     * @param checkoutHash a SHA-256 hash of the user and the order's idempotency key, or null if it has no key. An order
     *     that is placed again after a restore lost it has the same hash
     */
    record PaymentRequested(
            OrderId orderId,
            UserId userId,
            Money amount,
            String paymentMethod,
            @Nullable String exactToken,
            @Nullable String returnUrl,
            @Nullable String checkoutHash)
            implements OrderEvent {
        public PaymentRequested {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
            Checks.paymentMethod("paymentMethod", paymentMethod);
            Checks.exactToken(exactToken, paymentMethod);
            Checks.returnUrl(returnUrl);
            Checks.checkoutHash(checkoutHash);
        }

        public PaymentRequested(
                OrderId orderId,
                UserId userId,
                Money amount,
                String paymentMethod,
                @Nullable String exactToken,
                @Nullable String returnUrl) {
            this(orderId, userId, amount, paymentMethod, exactToken, returnUrl, null);
        }

        public PaymentRequested(
                OrderId orderId, UserId userId, Money amount, String paymentMethod, @Nullable String exactToken) {
            this(orderId, userId, amount, paymentMethod, exactToken, null);
        }

        public PaymentRequested(OrderId orderId, UserId userId, Money amount, String paymentMethod) {
            this(orderId, userId, amount, paymentMethod, null);
        }
    }

    /**
     * The order was confirmed because its payment was captured, or because its total is zero.
     *
     * @param items the ordered items, whose sum is the total; null in events of earlier releases
     * @param deliveryCountry as in {@link OrderPlaced}; null in events of earlier releases
     */
    record OrderConfirmed(
            OrderId orderId,
            UserId userId,
            Money total,
            @Nullable List<OrderItem> items,
            @Nullable String deliveryCountry)
            implements OrderEvent {
        public OrderConfirmed {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.notNegative("total", total);
            if (items != null) {
                Checks.sumOfItems(total, OrderItem.total(items));
                items = List.copyOf(items);
            }
            if (deliveryCountry != null) {
                Checks.country("deliveryCountry", deliveryCountry);
            }
        }

        public OrderConfirmed(OrderId orderId, UserId userId, Money total, @Nullable List<OrderItem> items) {
            this(orderId, userId, total, items, null);
        }

        public OrderConfirmed(OrderId orderId, UserId userId, Money total) {
            this(orderId, userId, total, null);
        }
    }

    /**
     * The order was cancelled. Any reserved credit will be released, and whatever remains of its payment refunded.
     *
     * @param byStaff true if support or an operator cancelled it, an approver refused it or its approval timed out;
     *     otherwise null
     */
    record OrderCancelled(
            OrderId orderId,
            UserId userId,
            Money total,
            CancellationReason reason,
            @Nullable Boolean byStaff) implements OrderEvent {
        public OrderCancelled {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.notNegative("total", total);
            Checks.present("reason", reason);
        }

        public OrderCancelled(OrderId orderId, UserId userId, Money total, CancellationReason reason) {
            this(orderId, userId, total, reason, null);
        }
    }

    /** The shop has shipped or otherwise delivered a confirmed order. The customer can no longer cancel it. */
    record OrderFulfilled(OrderId orderId, UserId userId) implements OrderEvent {

        public OrderFulfilled {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
        }
    }

    /**
     * An order with a total of zero. Queues and the journal can contain this event, but order-service publishes
     * {@link OrderConfirmed} for such an order.
     *
     * @param deliveryCountry an ISO 3166-1 alpha-2 code, or {@link OrderPlaced#UNKNOWN_COUNTRY}
     */
    record FreeOrderConfirmed(
            OrderId orderId, UserId userId, List<OrderItem> items, Money total, String deliveryCountry)
            implements Placement {

        public FreeOrderConfirmed {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Money sum = OrderItem.total(items);
            items = List.copyOf(items);
            Checks.zero("total", total);
            Checks.sumOfItems(total, sum);
            Checks.country("deliveryCountry", deliveryCountry);
        }
    }

    /**
     * An order with a total of zero was cancelled. Queues and the journal can contain this event, but order-service
     * publishes {@link OrderCancelled} for such an order.
     *
     * @param byStaff as in {@link OrderCancelled}
     */
    record FreeOrderCancelled(
            OrderId orderId,
            UserId userId,
            Money total,
            CancellationReason reason,
            @Nullable Boolean byStaff) implements OrderEvent {

        public FreeOrderCancelled {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.zero("total", total);
            Checks.present("reason", reason);
        }

        public FreeOrderCancelled(OrderId orderId, UserId userId, Money total, CancellationReason reason) {
            this(orderId, userId, total, reason, null);
        }
    }
}
