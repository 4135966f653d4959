package dev.warren.system.check;

import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Compares the reason of each cancellation with what led to it: I17. {@link SagaTable} has the cause of each reason. */
final class Cancellations {

    private static final Set<String> OF_THE_SHOP = Set.of("BY_STAFF", "APPROVAL_REFUSED", "APPROVAL_TIMEOUT");

    /** Databases keep microseconds, and events may keep less. */
    private static final Duration ROUNDING = Duration.ofMillis(1);

    private Cancellations() {}

    static void truthful(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            abandonedAfterAStep(order, facts.paymentOf(order.id()), found);
            facts.firstEvent(order.id(), "order.cancelled").ifPresent(event -> check(order, event, facts, found));
        }
    }

    private static void check(Order order, Event cancelled, Facts facts, Findings found) {
        String reason = String.valueOf(cancelled.reason());
        found.equal(
                "byStaff of the %s cancellation of order".formatted(reason),
                order.id(),
                OF_THE_SHOP.contains(reason),
                cancelled.byStaff());
        switch (reason) {
            case "BY_STAFF" -> requested(new Call.Cancel(order.id()), cancelled, facts, found);
            case "BY_CUSTOMER" -> {
                requested(new Call.CancelOwn(order.id()), cancelled, facts, found);
                withinWindow(cancelled, facts, found);
                if (facts.firstEvent(order.id(), SagaTable.SHIPPED).isPresent()) {
                    found.add("customer's cancellation of order", order.id(), "before the first shipment", "after it");
                }
            }
            case "PAYMENT_DECLINED", "PAYMENT_ABANDONED" -> asDeclined(cancelled, facts, found);
            default -> {}
        }
    }

    private static void requested(Call.Request request, Event cancelled, Facts facts, Findings found) {
        if (facts.evidence.limits().isOneRelease()
                && facts.evidence.calls().isPresent()
                && facts.requestedAt(request).isEmpty()) {
            found.add(
                    "%s cancellation of order".formatted(cancelled.reason()),
                    cancelled.subject(),
                    "requested by that party",
                    "not requested, or refused");
        }
    }

    /** order-service compares the same two times, so the clocks' difference does not count. */
    private static void withinWindow(Event cancelled, Facts facts, Findings found) {
        Duration window = facts.evidence.limits().cancellationWindow();
        var confirmed = facts.firstEvent(cancelled.subject(), "order.confirmed");
        if (window == null || confirmed.isEmpty()) {
            return;
        }
        Instant end = confirmed.get().at().plus(window);
        if (window.isZero() || cancelled.at().isAfter(end.plus(ROUNDING))) {
            found.add(
                    "customer's cancellation of confirmed order", cancelled.subject(), "before " + end, cancelled.at());
        }
    }

    /** An earlier order-service does not read the flag. */
    private static void asDeclined(Event cancelled, Facts facts, Findings found) {
        Event declined = facts.byId.get(cancelled.cause());
        if (declined != null
                && (!declined.abandoned() || facts.evidence.limits().isOneRelease())) {
            found.equal(
                    "reason of order",
                    cancelled.subject(),
                    declined.abandoned() ? "PAYMENT_ABANDONED" : "PAYMENT_DECLINED",
                    cancelled.reason());
        }
    }

    private static void abandonedAfterAStep(Order order, List<Event> payment, Findings found) {
        Event before = null;
        for (Event event : payment) {
            if (event.abandoned() && (before == null || !"AUTHENTICATE".equals(before.reason()))) {
                found.add(
                        "abandoned payment of order",
                        order.id(),
                        "after a request to authenticate",
                        before == null ? "its first event" : "after " + before.kind());
            }
            before = event;
        }
    }
}
