package dev.warren.system.people;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.events.OrderLine;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.orders.saga.LineCount;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CancelOwnOrder;
import dev.warren.orders.saga.OrderInput.Change;
import dev.warren.orders.saga.OrderInput.ChangeAddress;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import dev.warren.orders.saga.Submission;
import dev.warren.orders.shipping.HoldRules;
import dev.warren.orders.shipping.ShippingHold;
import dev.warren.payments.domain.Owed;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput.DecisionMade;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.Repeats;
import dev.warren.payments.domain.Sender;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.system.people.Request.Guard;
import dev.warren.system.people.Request.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The routes that people use. Like the controllers, it only turns a request into a command for {@link Services}. */
final class Shop {

    enum Role {
        CUSTOMER,
        SUPPORT,
        OPERATOR
    }

    /** @param open the quantities of goods by line */
    record OrderReading(
            long version,
            boolean isCancelled,
            Map<Integer, Integer> open,
            int address,
            @Nullable ShippingHold hold) {

        boolean isToShip() {
            return !isCancelled && !open.isEmpty() && hold == null;
        }
    }

    record PaymentReading(boolean needsSomebody, List<Owed> owed, int unassigned, int repaid) {}

    /**
     * @param items null for all open units
     * @param tracking null for a request without a body
     */
    record Shipment(
            @Nullable Map<Integer, Integer> items,
            @Nullable Tracking tracking,
            @Nullable ShippingHold despiteHold) {}

    record Cancellation(boolean refundShipped, boolean refundWithheld) {}

    /** The return of one unit. */
    record Return(
            int line,
            @Nullable Boolean shipped,
            @Nullable Integer refund,
            @Nullable Integer expectedUnassigned) {}

    private static final Duration CANCELLATION_WINDOW = Duration.ofHours(2);

    private final Services services;
    private long requests;

    Shop(Services services) {
        this.services = services;
    }

    long orderVersion() {
        return services.order().progress().sequence();
    }

    OrderReading order() {
        Order order = services.order();
        List<LineCount> counts = LineCount.of(order);
        var open = new TreeMap<Integer, Integer>();
        for (int i = 0; i < counts.size(); i++) {
            if (order.purchase().lines().get(i).kind() == OrderLine.Kind.GOODS
                    && counts.get(i).open() > 0) {
                open.put(i + 1, counts.get(i).open());
            }
        }
        return new OrderReading(
                orderVersion(),
                order instanceof Order.Cancelled,
                open,
                order.addressId() == null ? 0 : (int) order.addressId().getLeastSignificantBits(),
                HoldRules.hold(order, services.holds()).orElse(null));
    }

    Reply fulfill(Shipment body, Guard guard) {
        List<Units> items = body.items() == null
                ? null
                : body.items().entrySet().stream()
                        .map(it -> new Units(it.getKey(), null, it.getValue()))
                        .toList();
        Change command = body.tracking() == null
                ? new FulfillOrder(Services.ORDER, submission(guard))
                : new Ship(Services.ORDER, items, body.tracking(), submission(guard));
        Optional<ShippingHold> hold = HoldRules.obstacle(services.order(), services.holds(), body.despiteHold());
        return hold.isPresent() && services.dryRun(command).hasEffect()
                ? Reply.refused("SHIPPING_HOLD: " + hold.get())
                : services.submit(command);
    }

    Reply correctShipment(int number, Tracking tracking, Guard guard) {
        return services.submit(new CorrectShipment(Services.ORDER, number, tracking, submission(guard)));
    }

    Reply changeAddress(int address, Guard guard) {
        return services.submit(new ChangeAddress(Services.ORDER, new UUID(0, address), submission(guard)));
    }

    Reply cancel(Role role, Cancellation body, Guard guard) {
        return services.submit(
                role == Role.CUSTOMER
                        ? new CancelOwnOrder(Services.ORDER, CANCELLATION_WINDOW, submission(guard))
                        : new CancelOrder(
                                Services.ORDER, body.refundShipped(), body.refundWithheld(), submission(guard)));
    }

    Reply takeBack(Role role, Return body, Guard guard) {
        Money unassigned = HoldRules.unassigned(services.order(), services.holds());
        var command = new ReturnItems(
                Services.ORDER,
                List.of(new Units(body.line(), null, 1)),
                true,
                body.shipped(),
                body.refund() == null ? null : Euros.money(body.refund()),
                new ReturnTerms(Provider.STRIPE, role == Role.OPERATOR, unassigned),
                submission(guard));
        Money expected = body.expectedUnassigned() == null ? null : Euros.money(body.expectedUnassigned());
        Optional<String> mismatch = HoldRules.mismatch(services.order(), unassigned, expected);
        return mismatch.isPresent() && services.dryRun(command).hasEffect()
                ? Reply.refused(mismatch.get())
                : services.submit(command);
    }

    long paymentVersion() {
        return services.payment().version();
    }

    PaymentReading payment() {
        Payment.Captured payment = services.payment();
        return new PaymentReading(
                Owed.needsOperator(payment),
                Owed.of(payment),
                Euros.of(payment.unassigned()),
                Euros.sum(
                        payment.returns().refunds(RefundStatus.REPAID).stream().map(Refund::amount)));
    }

    /** @param amount null for all that remains */
    Reply refund(@Nullable Integer amount, Guard guard) {
        Sender sender = sender(guard);
        UUID once = guard.key() == null ? sender.requestId() : Repeats.hash(guard.key());
        return services.submit(
                new RefundAsked(Services.ORDER, once, amount == null ? null : Euros.money(amount), null, sender));
    }

    Reply retry(Guard guard) {
        return services.submit(new RetryAsked(Services.ORDER, sender(guard)));
    }

    Reply repaid(Guard guard) {
        return services.submit(new RepaymentRecorded(Services.ORDER, sender(guard)));
    }

    Reply decide(String owed, int refund, Guard guard) {
        return services.submit(new DecisionMade(Services.ORDER, owed, Euros.money(refund), sender(guard)));
    }

    private static Submission submission(Guard guard) {
        return Submission.of(guard.key(), guard.version());
    }

    private Sender sender(Guard guard) {
        return new Sender(null, guard.key(), new UUID(0, ++requests), new ExpectedVersion(guard.version(), null));
    }
}
