package dev.warren.orders.saga;

import dev.warren.events.OrderLine;
import dev.warren.events.OrderLine.Kind;
import dev.warren.events.OrderLines;
import dev.warren.events.Provider;
import dev.warren.events.ReturnedUnits;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.History.Request;
import dev.warren.orders.saga.History.Return;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.Units;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/** Decides on returns and on the cancellation of single units, and computes their refunds. */
public final class Returns {

    static final int MOST_RETURNS = 50;

    private static final Set<Kind> REFUNDABLE = Set.of(Kind.GOODS, Kind.SHIPPING, Kind.FEE);

    private Returns() {}

    /** @throws Rejection if the key belongs to another return */
    static boolean isRepeat(Order order, ReturnItems command) {
        Request request = request(command);
        return order.history().returns().stream()
                .anyMatch(it -> request.repeats(it.request(), "return " + it.number()));
    }

    private static Request request(ReturnItems command) {
        return new Request(command.submission().key(), Fingerprints.of(command));
    }

    static Decision<Order, Void> take(Order order, ReturnItems command, Instant now) {
        List<ReturnedUnits> items = select(order, command.items(), command.shipped());
        if (!command.terms().byOperator()) {
            requireAllowedForSupport(command, items);
        }
        requireRoom(order, items);
        var added = new Return(
                order.history().returns().size() + 1,
                Changes.nextSequence(order),
                now,
                items,
                command.restock(),
                refund(order, command, refundable(order, items, command.terms().provider())),
                command.submission().author(),
                request(command),
                command.terms().unassigned());
        History history = order.history().with(added);
        requireSomeGoods(order.with(order.progress().with(history)));
        return Changes.append(order, history, now, it -> Events.returned(it, added));
    }

    /**
     * Returns what a return of these units would refund unless an operator chose less.
     *
     * @throws Rejection if the order has no such units
     */
    public static Money worth(Order order, List<Units> items, @Nullable Boolean shipped, Provider provider) {
        return refundable(order, select(order, items, shipped), provider);
    }

    /** Returns what was paid for the goods that are neither shipped nor cancelled. */
    public static Money worthOfOpenUnits(Order order) {
        List<OrderLine> lines = order.purchase().lines();
        return sum(
                order,
                SelectedUnits.open(order).stream()
                        .map(it -> returned(lines, it, false))
                        .toList());
    }

    /**
     * Returns by how much the returns refunded less than their worth. It is derived and not stored, because an instance
     * of the previous release drops the fields that it does not know. What Stripe cannot represent was carried over, not
     * withheld.
     */
    static Money withheld(Order order) {
        CurrencyUnit currency = order.purchase().total().getCurrencyUnit();
        Money zero = Money.zero(currency);
        Money worth = OrderLines.refund(zero, returnedSoFar(order), Provider.STRIPE);
        Money refunded = Money.total(
                currency, order.history().returns().stream().map(Return::refund).toList());
        return MoneyUtils.max(zero, worth.minus(refunded));
    }

    private static List<ReturnedUnits> select(Order order, List<Units> items, @Nullable Boolean shipped) {
        List<OrderLine> lines =
                Changes.confirmed(order, "have a return").purchase().lines();
        return SelectedUnits.of(order, items, REFUNDABLE).stream()
                .map(it -> returned(lines, it, shipped))
                .toList();
    }

    private static void requireAllowedForSupport(ReturnItems command, List<ReturnedUnits> items) {
        if (command.refund() != null || items.stream().anyMatch(it -> it.shipped() || it.sku() == null)) {
            throw new Rejection(
                    "FORBIDDEN",
                    "Support can only cancel open units of goods. Ask an operator to take back shipped units, to refund"
                            + " a charge, or to set refund");
        }
    }

    /** A return that takes all remaining units of its lines is exempt, so that every unit can be taken back. */
    private static void requireRoom(Order order, List<ReturnedUnits> items) {
        List<LineCount> counts = LineCount.of(order);
        boolean takesAll = items.stream().allMatch(it -> takesAllUnits(it, counts.get(it.line() - 1)));
        if (order.history().returns().size() >= MOST_RETURNS && !takesAll) {
            throw Rejection.conflict(("order %s has reached the limit of %s returns. Send all remaining units of each"
                            + " line that the request names")
                    .formatted(order.id(), MOST_RETURNS));
        }
        Changes.requireRoom(order, items.size(), takesAll);
    }

    private static Money refund(Order order, ReturnItems command, Money worth) {
        Money chosen = command.refund();
        if (chosen == null) {
            if (command.terms().unassigned() instanceof Money unassigned && unassigned.isPositive()) {
                throw new Rejection(
                        "REFUND_REQUIRED",
                        ("%s of order %s has gone back without naming units, and may have been for these. An operator"
                                        + " must set refund to what is still owed for them, from zero to %s")
                                .formatted(unassigned, order.id(), worth));
            }
            return worth;
        }
        if (!chosen.isSameCurrency(worth) || chosen.isNegative() || chosen.isGreaterThan(worth)) {
            throw Rejection.invalid(
                    "refund", "must be from zero to the units' worth of %s but was %s".formatted(worth, chosen));
        }
        long step = command.terms().provider().step(worth.getCurrencyUnit());
        if (chosen.getAmountMinorLong() % step != 0) {
            throw Rejection.invalid(
                    "refund",
                    "must be a multiple of %s, which the payment provider can represent, but was %s"
                            .formatted(Money.ofMinor(worth.getCurrencyUnit(), step), chosen));
        }
        return chosen;
    }

    private static ReturnedUnits returned(List<OrderLine> lines, SelectedUnits units, @Nullable Boolean requested) {
        LineCount count = units.count();
        boolean shipped = units.isGoods() && (requested == null ? isShipped(units) : requested);
        if (shipped) {
            units.requireAtMost(count.shipped() - count.returned(), "returned");
        } else {
            units.requireAtMost(count.open(), units.isGoods() ? "cancelled" : "refunded");
        }
        int before = count.cancelled() + count.returned();
        Money amount = OrderLines.paid(lines, units.number(), before + units.quantity())
                .minus(OrderLines.paid(lines, units.number(), before));
        return new ReturnedUnits(units.number(), units.line().sku(), units.quantity(), shipped, amount);
    }

    private static boolean takesAllUnits(ReturnedUnits units, LineCount count) {
        return units.quantity() == (units.shipped() ? count.shipped() - count.returned() : count.open());
    }

    /** Returned units still count as shipped here. Otherwise a return that is entered twice would cancel open units. */
    private static boolean isShipped(SelectedUnits units) {
        LineCount count = units.count();
        if (count.shipped() > 0 && count.open() > 0) {
            throw Rejection.conflict(("%s has %s shipped and %s open. Set shipped to true to return shipped units, or"
                            + " to false to cancel open ones")
                    .formatted(units.describe(), count.shipped(), count.open()));
        }
        return count.shipped() > 0;
    }

    /**
     * Such an order would count as fulfilled although nothing was delivered, and would keep its charges. If money is
     * withheld, a cancellation would refund that, so it cannot be the remedy.
     */
    private static void requireSomeGoods(Order after) {
        if (!after.hasShipped()
                && SelectedUnits.open(after).isEmpty()
                && withheld(after).isZero()) {
            throw Rejection.conflict(
                    "order %s has shipped nothing, and none of its goods would remain. Cancel the order instead"
                            .formatted(after.id()));
        }
    }

    private static Money refundable(Order order, List<ReturnedUnits> items, Provider provider) {
        return OrderLines.refund(returnedSoFar(order), sum(order, items), provider);
    }

    private static Money returnedSoFar(Order order) {
        return sum(
                order,
                order.history().returns().stream()
                        .flatMap(it -> it.items().stream())
                        .toList());
    }

    private static Money sum(Order order, List<ReturnedUnits> items) {
        return Money.total(
                order.purchase().total().getCurrencyUnit(),
                items.stream().map(ReturnedUnits::amount).toList());
    }
}
