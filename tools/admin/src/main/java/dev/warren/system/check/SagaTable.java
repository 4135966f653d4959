package dev.warren.system.check;

import static java.util.Map.entry;

import dev.warren.system.check.Traffic.Event;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The allowed transitions of each aggregate, written independently of the services. A row that only the services or
 * only this table has is a bug.
 */
final class SagaTable {

    /**
     * @param before the aggregate's previous event; null at its start
     * @param publishes the event that it publishes
     * @param reason of that event, or null if it has none
     * @param cause the type of the received event; null if the cause was a command, a deadline or a call's result
     */
    record Row(
            @Nullable String before,
            String publishes,
            @Nullable String reason,
            @Nullable String cause) {
        @Override
        public String toString() {
            return publishes
                    + (reason == null ? "" : " (" + reason + ")")
                    + (before == null ? " at the start" : " after " + before)
                    + (cause == null ? "" : ", caused by " + cause);
        }
    }

    private static final String PLACED = "order.placed";
    static final String APPROVAL_REQUESTED = "order.approval-requested";
    private static final String APPROVAL_GRANTED = "order-approval.granted";
    static final String APPROVAL_REFUSED = "order-approval.refused";
    private static final String REQUESTED = "order.payment-requested";
    private static final String CONFIRMED = "order.confirmed";
    static final String CANCELLED = "order.cancelled";
    static final String FULFILLED = "order.fulfilled";
    static final String SHIPPED = "order.shipped";
    static final String CORRECTED = "order.shipment-corrected";
    static final String RETURNED = "order.items-returned";
    static final String ADDRESS_CHANGED = "order.address-changed";
    private static final String RESERVED = "user.credit-reserved";
    private static final String REFUSED = "user.credit-refused";
    private static final String RELEASED = "user.credit-released";
    private static final String CAPTURED = "payment.captured";
    private static final String DECLINED = "payment.declined";
    private static final String REFUNDED = "payment.refunded";
    private static final String CHARGED_BACK = "payment.charged-back";

    /**
     * A status of an order.
     *
     * @param enteredBy the event that the order publishes on entering it
     * @param timeout null if it waits for nothing
     */
    record Stage(String status, String enteredBy, @Nullable Timeout timeout) {}

    /** @param reason the cancellation reason of an order that has timed out */
    record Timeout(String reason, Function<Limits, @Nullable Duration> limit) {}

    /** In the only order in which a client may see them. */
    private static final List<Stage> STAGES = List.of(
            new Stage("PLACED", PLACED, new Timeout("CREDIT_TIMEOUT", Limits::creditDeadline)),
            new Stage("PLACED", APPROVAL_REQUESTED, new Timeout("APPROVAL_TIMEOUT", Limits::approvalDeadline)),
            new Stage("CREDIT_RESERVED", REQUESTED, new Timeout("PAYMENT_TIMEOUT", Limits::paymentDeadline)),
            new Stage("CONFIRMED", CONFIRMED, null),
            new Stage("CONFIRMED", FULFILLED, null),
            new Stage("CANCELLED", CANCELLED, null));

    static final List<String> STATUSES =
            STAGES.stream().map(Stage::status).distinct().toList();

    static final Set<Row> ORDER = Set.of(
            new Row(null, PLACED, null, null),
            new Row(PLACED, REQUESTED, null, RESERVED),
            new Row(PLACED, CANCELLED, "UNKNOWN_USER", REFUSED),
            new Row(PLACED, CANCELLED, "INSUFFICIENT_CREDIT", REFUSED),
            new Row(PLACED, CANCELLED, "CURRENCY_MISMATCH", REFUSED),
            new Row(PLACED, CANCELLED, "CREDIT_TIMEOUT", null),
            new Row(PLACED, CANCELLED, "BY_CUSTOMER", null),
            new Row(PLACED, CANCELLED, "BY_STAFF", null),
            new Row(PLACED, APPROVAL_REQUESTED, null, RESERVED),
            new Row(APPROVAL_REQUESTED, REQUESTED, null, APPROVAL_GRANTED),
            new Row(APPROVAL_REQUESTED, CANCELLED, "APPROVAL_REFUSED", APPROVAL_REFUSED),
            new Row(APPROVAL_REQUESTED, CANCELLED, "APPROVAL_TIMEOUT", null),
            new Row(APPROVAL_REQUESTED, CANCELLED, "BY_CUSTOMER", null),
            new Row(APPROVAL_REQUESTED, CANCELLED, "BY_STAFF", null),
            new Row(REQUESTED, CONFIRMED, null, CAPTURED),
            new Row(REQUESTED, CANCELLED, "PAYMENT_DECLINED", DECLINED),
            new Row(REQUESTED, CANCELLED, "PAYMENT_ABANDONED", DECLINED),
            new Row(REQUESTED, CANCELLED, "PAYMENT_TIMEOUT", null),
            new Row(REQUESTED, CANCELLED, "BY_CUSTOMER", null),
            new Row(REQUESTED, CANCELLED, "BY_STAFF", null),
            new Row(CONFIRMED, CANCELLED, "BY_CUSTOMER", null),
            new Row(CONFIRMED, CANCELLED, "BY_STAFF", null),
            new Row(CONFIRMED, FULFILLED, null, null),
            new Row(FULFILLED, CANCELLED, "BY_STAFF", null));

    /** The steps of an order whose total is zero. */
    static final Set<Row> FREE_ORDER = Set.of(
            new Row(null, CONFIRMED, null, null),
            new Row(null, APPROVAL_REQUESTED, null, null),
            new Row(APPROVAL_REQUESTED, CONFIRMED, null, APPROVAL_GRANTED),
            new Row(APPROVAL_REQUESTED, CANCELLED, "APPROVAL_REFUSED", APPROVAL_REFUSED),
            new Row(APPROVAL_REQUESTED, CANCELLED, "APPROVAL_TIMEOUT", null),
            new Row(APPROVAL_REQUESTED, CANCELLED, "BY_CUSTOMER", null),
            new Row(APPROVAL_REQUESTED, CANCELLED, "BY_STAFF", null),
            new Row(CONFIRMED, CANCELLED, "BY_CUSTOMER", null),
            new Row(CONFIRMED, CANCELLED, "BY_STAFF", null),
            new Row(CONFIRMED, FULFILLED, null, null),
            new Row(FULFILLED, CANCELLED, "BY_STAFF", null));

    static final Set<Row> CREDIT = Set.of(
            new Row(null, RESERVED, null, PLACED),
            new Row(null, REFUSED, "UNKNOWN_USER", PLACED),
            new Row(null, REFUSED, "INSUFFICIENT_CREDIT", PLACED),
            new Row(null, REFUSED, "CURRENCY_MISMATCH", PLACED),
            new Row(null, RELEASED, null, CANCELLED),
            new Row(RESERVED, RELEASED, null, CANCELLED),
            new Row(REFUSED, RELEASED, null, CANCELLED));

    static final Set<Row> PAYMENT = Set.of(
            new Row(null, CAPTURED, null, null),
            new Row(null, DECLINED, "DECLINED_BY_PROVIDER", null),
            new Row(null, DECLINED, "ORDER_CANCELLED", REQUESTED),
            new Row(null, DECLINED, "ORDER_CANCELLED", null),
            new Row(CAPTURED, REFUNDED, null, CANCELLED),
            new Row(CAPTURED, REFUNDED, null, null),
            new Row(CAPTURED, CHARGED_BACK, null, CANCELLED),
            new Row(CAPTURED, CHARGED_BACK, null, null));

    /** The events of an order or a payment that are in no row, and the rows' events after which each may come. */
    static final Map<String, Set<String>> BETWEEN = Map.ofEntries(
            entry(ADDRESS_CHANGED, Set.of(PLACED, APPROVAL_REQUESTED, REQUESTED, CONFIRMED)),
            entry(SHIPPED, Set.of(CONFIRMED)),
            entry(CORRECTED, Set.of(CONFIRMED, FULFILLED, CANCELLED)),
            entry(RETURNED, Set.of(CONFIRMED, FULFILLED)),
            entry("payment.action-required", Set.of("nothing")),
            entry("payment.settling", Set.of("nothing")),
            entry("payment.refund-succeeded", Set.of(CAPTURED, REFUNDED, CHARGED_BACK)),
            entry("payment.refund-failed", Set.of(CAPTURED, REFUNDED, CHARGED_BACK)),
            entry("payment.refund-cancelled", Set.of(CAPTURED, REFUNDED, CHARGED_BACK)),
            entry("payment.disputed", Set.of(CAPTURED, REFUNDED, CHARGED_BACK)),
            entry("payment.dispute-closed", Set.of(CAPTURED, REFUNDED, CHARGED_BACK)));

    private SagaTable() {}

    /**
     * Returns whether a resend after these steps can publish the event: the last step if that expects a reply, and
     * after a cancellation also the payment request.
     */
    static boolean isResent(Event event, List<Event> steps) {
        if (event.cause() != null
                || steps.isEmpty()
                || !Set.of(PLACED, APPROVAL_REQUESTED, REQUESTED, CANCELLED)
                        .contains(steps.getLast().kind())) {
            return false;
        }
        Event last = steps.getLast();
        return event.kind().equals(last.kind())
                ? Objects.equals(event.reason(), last.reason())
                : last.kind().equals(CANCELLED)
                        && event.kind().equals(REQUESTED)
                        && steps.stream().anyMatch(step -> step.kind().equals(REQUESTED));
    }

    /** Returns the stage of an order whose last event has this type. */
    static Optional<Stage> after(String type) {
        return STAGES.stream().filter(it -> it.enteredBy().equals(type)).findFirst();
    }
}
