package dev.warren.orders;

import dev.warren.events.CancellationReason;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.PaymentMethod;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.ShippedUnits;
import dev.warren.events.TaxRate;
import dev.warren.events.Tracking;
import dev.warren.events.UserId;
import dev.warren.orders.saga.Deadlines;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Order.AwaitingApproval;
import dev.warren.orders.saga.Order.AwaitingCredit;
import dev.warren.orders.saga.Order.AwaitingPayment;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.Order.Refusal;
import dev.warren.orders.saga.Outstanding;
import dev.warren.orders.saga.Progress;
import dev.warren.orders.saga.Purchase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;

/** One order, 64.40 EUR, at every point of its way. */
public final class Fixtures {

    public static final Instant START = Instant.parse("2026-05-04T08:00:00Z");
    public static final Deadlines DEADLINES = new Deadlines(Duration.ofMinutes(5), Duration.ofMinutes(15));
    public static final OrderId ORDER = OrderId.parse("019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80");
    public static final UserId USER = UserId.parse("019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62");
    public static final Money TOTAL = Money.parse("EUR 64.40");
    public static final List<OrderItem> ITEMS = List.of(
            new OrderItem("TEA-DARJEELING-250G", 3, Money.parse("EUR 12.50"), TaxRate.parse("0.07")),
            new OrderItem("TEAPOT-CAST-IRON", 1, Money.parse("EUR 26.90"), TaxRate.parse("0.19")));

    public static final UUID ADDRESS = new UUID(0, 1);

    /** Discounted tea, a mug, shipping, and a sales tax on the goods: 29.00 + 20.00 + 4.90 + 4.35 = 58.25 USD. */
    public static final List<OrderLine> TAXED_LINES = List.of(
            goods("TEA", 3, "USD 10.00").less(Money.parse("USD 1.00")),
            goods("MUG", 1, "USD 20.00"),
            new OrderLine(OrderLine.Kind.SHIPPING, null, null, 1, Money.parse("USD 4.90"), null, null, null),
            new OrderLine(OrderLine.Kind.TAX, null, null, 1, Money.parse("USD 4.35"), null, null, List.of(1, 2)));

    private Fixtures() {}

    public static OrderLine goods(String sku, int quantity, String price) {
        return new OrderLine(OrderLine.Kind.GOODS, sku, "The " + sku, quantity, Money.parse(price), null, null, null);
    }

    /** With a reference, a locale and an address. */
    public static Purchase aPurchaseOf(List<OrderLine> lines) {
        var placed = new OrderPlaced(
                ORDER, USER, OrderLines.items(lines), OrderLines.total(lines), PaymentMethod.card("pm_card"), "DE");
        return new Purchase(placed, null, "cart-1042", lines, "de-DE", ADDRESS);
    }

    public static Purchase aPurchase() {
        return aPurchase(ORDER, null);
    }

    public static Purchase aPurchase(OrderId id, String idempotencyKey) {
        return aPurchase(id, USER, ITEMS, idempotencyKey);
    }

    public static Purchase aPurchase(OrderId id, UserId user, List<OrderItem> items, String idempotencyKey) {
        var method = PaymentMethod.card("pm_card_visa");
        return new Purchase(new OrderPlaced(id, user, items, OrderItem.total(items), method, "DE"), idempotencyKey);
    }

    public static Purchase aPurchaseWithReference() {
        return new Purchase(aPurchase().placed(), null, "cart-1042");
    }

    public static Purchase aFreePurchase() {
        Money zero = Money.parse("JPY 0");
        var items = List.of(new OrderItem("SAMPLE", 2, zero));
        return new Purchase(new FreeOrderConfirmed(ORDER, USER, items, zero, "JP"), null);
    }

    public static AwaitingApproval anOrderAwaitingApproval(Purchase purchase, String... pending) {
        var progress = after(purchase.total().isZero() ? 1 : 2);
        return new AwaitingApproval(purchase, progress, START.plus(Duration.ofMinutes(6)), List.of(pending));
    }

    public static Cancelled anUnapprovedOrder(String code, String... approvers) {
        var refusal = new Refusal(List.of(approvers), code);
        return new Cancelled(aPurchase(), after(3), refusal.reason(), Outstanding.RELEASE, null, null, refusal, null);
    }

    /** The n-th of many; ids ascend. */
    public static OrderId anOrderId(int n) {
        return new OrderId(new UUID(0x7000, Long.MIN_VALUE + n));
    }

    /** After so many events, the last of them as many minutes after the start. */
    public static Progress after(long events) {
        return new Progress(events, START, START.plus(Duration.ofMinutes(events - 1)));
    }

    public static AwaitingCredit anOrderAwaitingCredit() {
        return anOrderAwaitingCredit(aPurchase());
    }

    public static AwaitingCredit anOrderAwaitingCredit(Purchase purchase) {
        return new AwaitingCredit(purchase, after(1), START.plus(DEADLINES.creditDeadline()));
    }

    public static AwaitingPayment anOrderAwaitingPayment() {
        var progress = after(2);
        return new AwaitingPayment(aPurchase(), progress, progress.updatedAt().plus(DEADLINES.paymentDeadline()));
    }

    public static Confirmed aConfirmedOrder() {
        return new Confirmed(aPurchase(), after(3));
    }

    public static Cancelled aRefusedOrder() {
        return cancelled(2, CancellationReason.INSUFFICIENT_CREDIT, Outstanding.NOTHING);
    }

    public static Cancelled anOrderWithoutAnAnswerAboutCredit() {
        return cancelled(2, CancellationReason.CREDIT_TIMEOUT, Outstanding.RELEASE);
    }

    public static Cancelled aDeclinedOrder() {
        return cancelled(3, CancellationReason.PAYMENT_DECLINED, Outstanding.RELEASE);
    }

    public static Cancelled anOrderWithoutAnAnswerAboutPayment() {
        return cancelled(3, CancellationReason.PAYMENT_TIMEOUT, Outstanding.RELEASE_AND_REFUND);
    }

    /** By the customer, after the payment; the credit is released already. */
    public static Cancelled aCancelledOrderWithoutItsRefund() {
        return cancelled(4, CancellationReason.BY_CUSTOMER, Outstanding.REFUND);
    }

    private static Cancelled cancelled(long events, CancellationReason reason, Outstanding outstanding) {
        return new Cancelled(aPurchase(), after(events), reason, outstanding);
    }

    /** Three discounted units of tea and shipping, with an address. Two were shipped, and one of them was returned. */
    public static Order.Confirmed aPartlyShippedOrder() {
        var vat = ExactRate.parse("0.19");
        var lines = List.of(
                new OrderLine(OrderLine.Kind.GOODS, "TEA", "Green tea", 3, Money.parse("EUR 10.00"), null, vat, null)
                        .less(Money.parse("EUR 1.00")),
                new OrderLine(OrderLine.Kind.SHIPPING, null, null, 1, Money.parse("EUR 4.90"), null, null, null));
        var request = new History.Request("a-key", new UUID(0, 2));
        var shipped = List.of(new ShippedUnits(1, "TEA", "Green tea", 2));
        Money refund = OrderLines.paid(lines, 1, 1);
        var returned = List.of(new ReturnedUnits(1, "TEA", 1, true, refund));
        History history = History.NONE
                .with(new History.Shipment(1, 4, START, shipped, Tracking.NONE, 0, request))
                .with(new History.Return(1, 5, START, returned, true, refund, "sam", request, null));
        return new Order.Confirmed(aPurchaseOf(lines), after(5).with(history), START, null);
    }
}
