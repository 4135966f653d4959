package dev.warren.orders.saga;

import dev.warren.events.OrderLine;
import dev.warren.events.OrderLine.Kind;
import dev.warren.events.OrderLines;
import dev.warren.events.ReturnedUnits;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.History.Request;
import dev.warren.orders.saga.History.Return;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Decides on returns and on the cancellation of single units, and computes their refunds. */
final class Returns {

    static final int MOST_RETURNS = 50;

    private static final Set<Kind> REFUNDABLE = Set.of(Kind.GOODS, Kind.SHIPPING, Kind.FEE);

    private Returns() {}

    static Decision<Order, Void> take(Order order, ReturnItems command, Instant now) {
        var request = new Request(command.key(), Fingerprints.of(command));
        List<Return> earlier = order.history().returns();
        if (earlier.stream().anyMatch(it -> request.repeats(it.request(), "return " + it.number()))) {
            return Decision.ignore();
        }
        Amendments.requireConfirmed(order, command.expectedVersion(), "have a return");
        List<OrderLine> lines = order.purchase().lines();
        List<ReturnedUnits> items = SelectedUnits.of(order, command.items(), REFUNDABLE).stream()
                .map(it -> returned(lines, it, command.shipped()))
                .toList();
        if (earlier.size() >= MOST_RETURNS) {
            throw Rejection.conflict(
                    "order %s has reached the limit of %s returns. Refund an amount of its payment, or cancel the order"
                            .formatted(order.id(), MOST_RETURNS));
        }
        List<LineCount> counts = LineCount.of(order);
        Amendments.requireRoom(
                order, items.size(), items.stream().allMatch(it -> takesAllUnits(it, counts.get(it.line() - 1))));
        Money before =
                worth(order, earlier.stream().flatMap(it -> it.items().stream()).toList());
        var added = new Return(
                earlier.size() + 1,
                Amendments.nextSequence(order),
                now,
                items,
                command.restock(),
                OrderLines.refund(before, worth(order, items), command.provider()),
                command.author(),
                request);
        History history = order.history().with(added);
        requireSomeGoods(order.with(order.progress().with(history)));
        return Amendments.append(order, history, now, it -> Events.returned(it, added));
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

    /** Such an order would count as fulfilled although nothing was delivered, and would keep its charges. */
    private static void requireSomeGoods(Order after) {
        if (!after.hasShipped() && SelectedUnits.open(after).isEmpty()) {
            throw Rejection.conflict(
                    "order %s has shipped nothing, and none of its goods would remain. Cancel the order instead"
                            .formatted(after.id()));
        }
    }

    private static Money worth(Order order, List<ReturnedUnits> items) {
        return Money.total(
                order.purchase().total().getCurrencyUnit(),
                items.stream().map(ReturnedUnits::amount).toList());
    }
}
