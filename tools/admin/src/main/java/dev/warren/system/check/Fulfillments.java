package dev.warren.system.check;

import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/** Checks that goods never left for money that had gone back: I18. */
final class Fulfillments {

    private Fulfillments() {}

    static void paidFor(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            if (facts.isOfThisRelease(order)) {
                // The fulfillment that follows the last shipment or cancelled unit ships nothing itself.
                boolean isAnyOpen = true;
                for (Event event : facts.historyOf(order.id())) {
                    if (event.kind().equals(SagaTable.SHIPPED)
                            || (event.kind().equals(SagaTable.FULFILLED) && isAnyOpen)) {
                        check(order, event, facts, found);
                    }
                    isAnyOpen &= !event.contentsOrNone().leavesNothingOpen();
                }
            }
        }
    }

    /** A refund or a dispute can arrive while the request is handled, so only a hold that lasted throughout counts. */
    private static void check(Order order, Event fulfilled, Facts facts, Findings found) {
        Limits limits = facts.evidence.limits();
        Instant from = facts.shippingRequestedAt(order.id(), fulfilled.at().minus(limits.clocks()))
                .orElse(fulfilled.at().minus(limits.slack()))
                .minus(limits.clocks());
        Instant until = fulfilled.at().plus(limits.clocks());
        var returned = new Returned(order.total().minor());
        boolean hasPaidUnitsOpen = hasPaidUnitsOpen(order, fulfilled, facts);
        boolean wasHeld = false;
        for (Event event : facts.paymentOf(order.id())) {
            if (event.at().isAfter(until)) {
                break;
            }
            returned.add(event);
            wasHeld =
                    returned.isHeld(hasPaidUnitsOpen) && (wasHeld || event.at().isBefore(from));
        }
        if (wasHeld) {
            found.add(
                    "fulfillment of order",
                    order.id(),
                    "refused",
                    "accepted at %s, when its payment %s"
                            .formatted(fulfilled.at(), returned.isDisputed ? "was disputed" : "had gone back"));
        }
    }

    /** Free units may ship after a refund. The units of an order whose lines are unknown count as paid. */
    private static boolean hasPaidUnitsOpen(Order order, Event before, Facts facts) {
        List<Contents.Line> lines = facts.linesOf(order.id());
        int[] open = lines.stream()
                .mapToInt(it -> it.sku() != null && it.amount() > 0 ? it.quantity() : 0)
                .toArray();
        facts.historyOf(order.id()).stream()
                .takeWhile(event -> !event.equals(before))
                .flatMap(event -> event.contentsOrNone().units().stream()
                        .filter(it -> event.kind().equals(SagaTable.SHIPPED)
                                || (event.kind().equals(SagaTable.RETURNED) && !it.shipped())))
                .filter(it -> it.line() <= open.length)
                .forEach(it -> open[it.line() - 1] -= it.quantity());
        return lines.isEmpty() || Arrays.stream(open).anyMatch(it -> it > 0);
    }

    /** What the events of a payment prove. They name no dispute and no pending refund, so it may be too little. */
    private static final class Returned {

        private final long total;
        private long refunded;
        private long lost;
        private boolean isDisputed;

        Returned(long total) {
            this.total = total;
        }

        void add(Event event) {
            long amount = Amount.orZero(event.amount());
            switch (event.kind()) {
                case "payment.refund-succeeded" -> refunded += amount;
                case "payment.refund-failed", "payment.refund-cancelled" -> refunded -= amount;
                case "payment.disputed", "payment.dispute-closed" -> {
                    isDisputed = event.kind().equals("payment.disputed");
                    lost = "LOST".equals(event.reason()) ? amount : 0;
                }
                default -> {}
            }
        }

        boolean isHeld(boolean hasPaidUnitsOpen) {
            return isDisputed || (hasPaidUnitsOpen && refunded + lost >= total);
        }
    }
}
