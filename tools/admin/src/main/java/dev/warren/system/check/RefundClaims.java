package dev.warren.system.check;

import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Notification;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** Compares what events and emails claim about refunds with the provider's ledger: I19. */
final class RefundClaims {

    private RefundClaims() {}

    static void ofEvents(Facts facts, Findings found) {
        Map<UUID, List<Entry>> ledger = Money.byOrder(facts);
        for (Order order : facts.evidence.books().orders()) {
            List<Entry> entries = ledger.getOrDefault(order.id(), List.of());
            if (facts.isOfThisRelease(order) && entries.stream().noneMatch(AssumedLedger::isAssumed)) {
                check(order, facts.paymentOf(order.id()), entries, found);
            }
        }
    }

    private static void check(Order order, List<Event> events, List<Entry> entries, Findings found) {
        // The ledger lacks a refund that failed or was cancelled after it had succeeded.
        long refunded = returned(entries, it -> it.kind().equals("REFUND") && !it.isChargeback())
                + sum(events, "payment.refund-failed")
                + sum(events, "payment.refund-cancelled");
        for (String kind : List.of("payment.refund-succeeded", "payment.refunded")) {
            atMost(refunded, kind, order, events, found);
        }
        // A bank can reopen a lost dispute.
        boolean isReopened = events.stream()
                .dropWhile(it -> !it.kind().equals("payment.charged-back"))
                .anyMatch(it -> it.kind().startsWith("payment.dispute"));
        if (!isReopened) {
            atMost(returned(entries, Entry::isChargeback), "payment.charged-back", order, events, found);
        }
    }

    private static void atMost(long moved, String kind, Order order, List<Event> events, Findings found) {
        long claimed = sum(events, kind);
        if (claimed > moved) {
            found.add(
                    "amount in the %s events of order".formatted(kind),
                    order.id(),
                    "at most the %s minor units that went back that way".formatted(moved),
                    claimed);
        }
    }

    /** Each email about a refund stems from an event with the same outcome. A cancelled refund gets no email. */
    static void ofEmails(Facts facts, Findings found) {
        for (Notification it : facts.evidence.books().notifications()) {
            if (!it.template().matches("REFUND_\\w+#\\d+") || it.status().equals("SKIPPED")) {
                continue;
            }
            String original = Mails.original(it.template());
            if (facts.paymentOf(it.orderId()).stream().map(Mails::template).noneMatch(original::equals)) {
                found.add(
                        "notification %s of order".formatted(it.template()),
                        it.orderId(),
                        "about an event that says so",
                        "without one");
            }
        }
    }

    private static long returned(List<Entry> entries, Predicate<Entry> is) {
        return -entries.stream().filter(is).mapToLong(it -> it.amount().minor()).sum();
    }

    private static long sum(List<Event> events, String kind) {
        return events.stream()
                .filter(it -> it.kind().equals(kind))
                .mapToLong(it -> Amount.orZero(it.amount()))
                .sum();
    }
}
