package dev.warren.events;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The events that order-service publishes. In each of them, {@code reference} is the shop's own cart or order number,
 * {@code locale} is the customer's language, and {@code addressId} is the ID for an {@link AddressLookup}. They are
 * null if the order has none.
 *
 * @since 0.1.0
 */
public sealed interface OrderEvent extends Event {

    /** The regular expression for the locale of an order: a language, and optionally a script and a region. */
    String LOCALE = "[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?";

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
     * <p>A request that support resends can follow the order's cancellation. It then causes no charge if the
     * cancellation was handled first, and is refunded otherwise.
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
            @Nullable String checkoutHash,
            @Nullable String reference,
            @Nullable String locale)
            implements OrderEvent {
        public PaymentRequested {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
            Checks.paymentMethod("paymentMethod", paymentMethod);
            Checks.exactToken(exactToken, paymentMethod);
            Checks.returnUrl(returnUrl);
            Checks.checkoutHash(checkoutHash);
            Checks.reference(reference);
            Checks.locale(locale);
        }

        public PaymentRequested(
                OrderId orderId,
                UserId userId,
                Money amount,
                String paymentMethod,
                @Nullable String exactToken,
                @Nullable String returnUrl,
                @Nullable String checkoutHash) {
            this(orderId, userId, amount, paymentMethod, exactToken, returnUrl, checkoutHash, null, null);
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
     * <p>An item's price is after its discount. A line whose amount does not divide by its quantity becomes two items,
     * whose prices differ by one minor unit. An item's rate is 0 if it is unknown or has more than four decimals.
     *
     * @param items the ordered items, whose sum is the total; null in events of earlier releases
     * @param deliveryCountry as in {@link OrderPlaced}; null in events of earlier releases
     * @param lines the exact lines, of which {@code items} is a projection; null if {@link OrderLines#of} returns them
     */
    record OrderConfirmed(
            OrderId orderId,
            UserId userId,
            Money total,
            @Nullable List<OrderItem> items,
            @Nullable String deliveryCountry,
            @Nullable String reference,
            @Nullable String locale,
            @Nullable UUID addressId,
            @Nullable List<OrderLine> lines)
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
            Checks.reference(reference);
            Checks.locale(locale);
            if (lines != null) {
                OrderLines.check(lines, total);
                lines = List.copyOf(lines);
            }
        }

        public OrderConfirmed(
                OrderId orderId,
                UserId userId,
                Money total,
                @Nullable List<OrderItem> items,
                @Nullable String deliveryCountry) {
            this(orderId, userId, total, items, deliveryCountry, null, null, null, null);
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
     * @param units null unless the order has a shipment or a return
     */
    record OrderCancelled(
            OrderId orderId,
            UserId userId,
            Money total,
            CancellationReason reason,
            @Nullable Boolean byStaff,
            @Nullable String reference,
            @Nullable String locale,
            @Nullable StockUnits units)
            implements OrderEvent {
        public OrderCancelled {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.notNegative("total", total);
            Checks.present("reason", reason);
            Checks.reference(reference);
            Checks.locale(locale);
        }

        public OrderCancelled(
                OrderId orderId, UserId userId, Money total, CancellationReason reason, @Nullable Boolean byStaff) {
            this(orderId, userId, total, reason, byStaff, null, null, null);
        }

        public OrderCancelled(OrderId orderId, UserId userId, Money total, CancellationReason reason) {
            this(orderId, userId, total, reason, null);
        }
    }

    /**
     * The shop has shipped or otherwise delivered a confirmed order. The customer can no longer cancel it.
     *
     * @param units null unless the order has a shipment or a return
     */
    record OrderFulfilled(
            OrderId orderId, UserId userId, @Nullable StockUnits units) implements OrderEvent {

        public OrderFulfilled {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
        }

        public OrderFulfilled(OrderId orderId, UserId userId) {
            this(orderId, userId, null);
        }
    }

    /**
     * Some or all units of a confirmed order were shipped. The customer can no longer cancel it.
     *
     * @param total the total of the order, which may be zero
     * @param shipment the number of the shipment within its order, from 1
     */
    record OrderShipped(
            OrderId orderId,
            UserId userId,
            Money total,
            int shipment,
            List<ShippedUnits> items,
            Tracking tracking,
            StockUnits units,
            @Nullable String reference,
            @Nullable String locale,
            @Nullable UUID addressId)
            implements OrderEvent {

        public OrderShipped {
            check(orderId, userId, total, reference);
            Checks.atLeast("shipment", shipment, 1);
            items = Checks.list("items", items, 1, OrderLines.MOST_LINES);
            Checks.present("tracking", tracking);
            Checks.present("units", units);
            Checks.locale(locale);
        }
    }

    /** The tracking of a shipment was replaced. The other fields are as in {@link OrderShipped}. */
    record ShipmentCorrected(
            OrderId orderId,
            UserId userId,
            Money total,
            int shipment,
            List<ShippedUnits> items,
            Tracking tracking,
            @Nullable String reference,
            @Nullable String locale,
            @Nullable UUID addressId)
            implements OrderEvent {

        public ShipmentCorrected {
            check(orderId, userId, total, reference);
            Checks.atLeast("shipment", shipment, 1);
            items = Checks.list("items", items, 1, OrderLines.MOST_LINES);
            Checks.present("tracking", tracking);
            Checks.locale(locale);
        }
    }

    /**
     * Units of a confirmed order were returned, or cancelled before they were shipped.
     *
     * @param total the total of the order, which may be zero
     * @param number the number of the return within its order, from 1
     * @param restock whether the units go back into stock
     * @param refund what payment-service should refund, as far as the payment has it left. It may be zero, and less
     *     than the units' worth if an operator chose so
     * @param unassigned what had gone back of the payment without naming units when the return was accepted; null if
     *     that was not recorded
     */
    record ItemsReturned(
            OrderId orderId,
            UserId userId,
            Money total,
            int number,
            List<ReturnedUnits> items,
            boolean restock,
            Money refund,
            StockUnits units,
            @Nullable String reference,
            @Nullable Money unassigned)
            implements OrderEvent {

        public ItemsReturned {
            check(orderId, userId, total, reference);
            Checks.atLeast("number", number, 1);
            items = Checks.list("items", items, 1, OrderLines.MOST_LINES);
            Checks.notNegative("refund", refund);
            Checks.sameCurrency("refund", refund, total);
            Checks.present("units", units);
            if (unassigned != null) {
                Checks.notNegative("unassigned", unassigned);
                Checks.sameCurrency("unassigned", unassigned, total);
            }
        }

        public ItemsReturned(
                OrderId orderId,
                UserId userId,
                Money total,
                int number,
                List<ReturnedUnits> items,
                boolean restock,
                Money refund,
                StockUnits units,
                @Nullable String reference) {
            this(orderId, userId, total, number, items, restock, refund, units, reference, null);
        }
    }

    /** The order has a new delivery address. */
    record AddressChanged(OrderId orderId, UserId userId, UUID addressId) implements OrderEvent {

        public AddressChanged {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.present("addressId", addressId);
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

    private static void check(OrderId orderId, UserId userId, Money total, @Nullable String reference) {
        Checks.present("orderId", orderId);
        Checks.present("userId", userId);
        Checks.notNegative("total", total);
        Checks.reference(reference);
    }
}
