package dev.warren.system.check;

import static dev.warren.system.check.Tampered.cents;
import static dev.warren.system.check.Tampered.change;
import static dev.warren.system.check.Tampered.with;

import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Traffic.Event;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Turns the confirmed order of a run into one for four mugs, and adds shipments and returns to it. The parameters
 * {@code open} and {@code removed} are what the event reports to a stock service.
 */
final class AmendedOrder {

    final Order order;

    /** Of one mug, in cents. */
    final long price;

    private final Tampered run;
    private final Map<String, Long> refunds = new HashMap<>();
    private int shipments;
    private int returns;

    AmendedOrder(Tampered run) {
        this.run = run;
        this.order = Tampered.confirmed(run);
        this.price = order.total().minor() / 4;
        lines(new Contents.Line("MUG", false, 4, order.total().minor()));
    }

    void lines(Contents.Line... lines) {
        change(
                run.events,
                it -> it.kind().equals("order.confirmed") && it.subject().equals(order.id()),
                it -> with(it, "contents", Contents.ofLines(List.of(lines))));
    }

    Event ship(int quantity, int open, int removed) {
        var units = List.of(new Contents.Units(1, quantity, true, 0));
        var contents = new Contents(List.of(), ++shipments, units, false, 0, stock(open, removed));
        Event event = publish("order.shipped.v1", contents);
        accept(new Call.Ship(order.id(), "shipment-" + shipments), event);
        run.notify(order, Mails.template(event));
        return event;
    }

    void correct(int shipment) {
        var contents = new Contents(List.of(), shipment, List.of(), false, 0, null);
        run.notify(order, Mails.template(publish("order.shipment-corrected.v1", contents)));
    }

    /** Takes shipped mugs back without a restock, and refunds them. */
    Event takeBack(int quantity, int open, int removed) {
        Event event = publishReturn(new Contents.Units(1, quantity, true, quantity * price), open, removed);
        refund("return-%s-1".formatted(returns), quantity * price);
        return event;
    }

    /** Cancels open mugs with a restock, and refunds them. */
    void cancelUnits(int quantity, int open, int removed) {
        publishReturn(new Contents.Units(1, quantity, false, quantity * price), open, removed);
        refund("return-%s-1".formatted(returns), quantity * price);
    }

    Event publishReturn(Contents.Units units, int open, int removed) {
        var contents = new Contents(
                List.of(), ++returns, List.of(units), !units.shipped(), units.amount(), stock(open, removed));
        Event event = publish("order.items-returned.v1", contents);
        accept(new Call.Return(order.id(), "return-" + returns, false), event);
        return event;
    }

    void fulfill(int removed) {
        publish("order.fulfilled.v1", Contents.ofStock(stock(0, removed)));
    }

    /** @param key what follows the order's id in the refund's key */
    void refund(String key, long minor) {
        run.notify(order, Mails.template(run.publish("payment.refund-succeeded.v1", order, cents(minor), null)));
        run.ledger.add(new Ledger.Entry(key, "REFUND", order.id(), key, cents(-minor), "cap-1", Instant.now()));
        refunds.put("refund-%s-%s".formatted(order.id(), key), minor);
        long returned = refunds.values().stream().mapToLong(it -> it).sum();
        payment(it -> with(with(it, "returned", returned), "refunds", Map.copyOf(refunds)));
    }

    void payment(UnaryOperator<Payment> change) {
        change(run.payments, it -> Tampered.isOf(it, order), change);
    }

    private Event publish(String type, Contents contents) {
        Event bare = run.publish(type, order, order.total(), null);
        Event event = with(bare, "contents", contents);
        change(run.events, bare::equals, it -> event);
        return event;
    }

    private void accept(Call.Request request, Event event) {
        var response = new Call.Ok(event.at(), order.id(), "CONFIRMED", true);
        run.calls.add(new Call(0, "clerk", event.at(), request, response));
    }

    private Contents.Stock stock(int open, int removed) {
        int revision = shipments + returns + (open == 0 ? 1 : 0);
        return new Contents.Stock(revision, Set.of(new Contents.Article("MUG", open, removed)));
    }
}
