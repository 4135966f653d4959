package dev.warren.system.simulation;

import dev.warren.system.check.Contents;
import dev.warren.system.check.Traffic.Event;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What can happen to an order. An invariant about one of these proves nothing in a run that lacks it. */
public enum Situation {
    NO_CREDIT_LIMIT(has("user.credit-reserved", it -> it.amount() == null)),
    FREE_AND_CONFIRMED(has("order.confirmed", Situation::isFree)),
    FREE_AND_CANCELLED(has("order.cancelled", Situation::isFree)),
    FULFILLED(has("order.fulfilled")),
    ADDRESS_CHANGED(has("order.address-changed")),
    SHIPPED_IN_PARTS(has("order.shipped", contents(it -> it.number() > 1))),
    SHIPMENT_CORRECTED(has("order.shipment-corrected")),
    SHIPPED_AND_CANCELLED(has("order.shipped").and(has("order.cancelled"))),
    RETURNED(has("order.items-returned", anyUnits(Contents.Units::shipped))),
    UNITS_CANCELLED(has("order.items-returned", anyUnits(it -> !it.shipped()))),
    RETURNED_AND_CANCELLED(has("order.items-returned").and(has("order.cancelled"))),
    RETURNED_AND_DISPUTED(has("order.items-returned").and(has("payment.disputed"))),
    PAID_AND_CANCELLED_BY_CUSTOMER(has("order.confirmed", it -> !isFree(it)).and(cancelled("BY_CUSTOMER"))),
    PAID_AND_CANCELLED_BY_STAFF(has("order.confirmed", it -> !isFree(it)).and(cancelled("BY_STAFF"))),
    APPROVAL_REFUSED(cancelled("APPROVAL_REFUSED")),
    APPROVAL_TIMEOUT(cancelled("APPROVAL_TIMEOUT")),
    PAYMENT_ABANDONED(cancelled("PAYMENT_ABANDONED")),
    REFUNDED_BY_STAFF(has("payment.refund-succeeded")),
    REFUND_CANCELLED(has("payment.refund-cancelled")),
    DISPUTED(has("payment.disputed")),
    CHARGED_BACK(has("payment.charged-back"));

    @SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
    private final Predicate<List<Event>> happened;

    Situation(Predicate<List<Event>> happened) {
        this.happened = happened;
    }

    /** Returns how many orders were in each situation, leaving out those that never occurred. */
    public static Map<Situation, Long> count(List<Event> events) {
        var counts = new EnumMap<Situation, Long>(Situation.class);
        var byOrder = events.stream().filter(it -> it.order() != null).collect(Collectors.groupingBy(Event::order));
        for (List<Event> ofOrder : byOrder.values()) {
            Arrays.stream(values())
                    .filter(it -> it.happened.test(ofOrder))
                    .forEach(it -> counts.merge(it, 1L, Long::sum));
        }
        return counts;
    }

    public static String line(Map<Situation, Long> counts) {
        return Arrays.stream(values())
                .map(it -> it.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + counts.getOrDefault(it, 0L))
                .collect(Collectors.joining(", ", "situations: ", ""));
    }

    private static Predicate<List<Event>> cancelled(String reason) {
        return has("order.cancelled", it -> reason.equals(it.reason()));
    }

    private static Predicate<List<Event>> has(String kind) {
        return has(kind, it -> true);
    }

    private static Predicate<List<Event>> has(String kind, Predicate<Event> is) {
        return events -> events.stream().anyMatch(it -> it.kind().equals(kind) && is.test(it));
    }

    private static Predicate<Event> contents(Predicate<Contents> is) {
        return event -> event.contents() != null && is.test(event.contents());
    }

    private static Predicate<Event> anyUnits(Predicate<Contents.Units> is) {
        return contents(it -> it.units().stream().anyMatch(is));
    }

    private static boolean isFree(Event event) {
        return event.amount() != null && event.amount().minor() == 0;
    }
}
