package dev.warren.system.check;

import static dev.warren.system.check.Tampered.cents;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ApprovalEvent;
import dev.warren.system.check.Traffic.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The checks of one order that needs approval. */
class ApprovalChecksTest {

    private static final UUID ORDER = UUID.randomUUID();
    private static final UUID USER = UUID.randomUUID();
    private static final String CONFIRMED = "order.confirmed.v1";
    private static final String CANCELLED = "order.cancelled.v1";

    private final Tampered run = new Tampered();
    private final Instant now = Instant.now();
    private Amount total = cents(0);
    private long sequence;
    private String reason;

    @Test
    void a_resend_repeated_grants_and_the_refusal_of_an_unlisted_approver_are_allowed() {
        publish(ApprovalEvent.REQUESTED, null);
        answer("on-trial", "too-risky");
        answer("stock", null);
        publish(ApprovalEvent.REQUESTED, null);
        answer("stock", null);
        publish(CONFIRMED, answer("fraud", null));

        assertThat(violations("CONFIRMED", null, null, null)).isEmpty();
        assertThat(violations("CONFIRMED", null, "stock", "timeout")).containsExactly("I3 refusal code of order");
    }

    @Test
    void only_a_grant_leads_from_the_request_to_the_confirmation() {
        publish(ApprovalEvent.REQUESTED, null);
        publish(CONFIRMED, null);

        assertThat(violations("CONFIRMED", null, null, null)).containsExactly("I4 step 2 of");
    }

    @Test
    void a_refused_order_has_the_approver_and_the_code_of_the_refusal() {
        publish(ApprovalEvent.REQUESTED, null);
        cancel("APPROVAL_REFUSED", answer("stock", "out-of-stock"));

        assertThat(violations("CANCELLED", null, "stock", "out-of-stock")).isEmpty();
        assertThat(violations("CANCELLED", null, "fraud", "timeout"))
                .containsExactly("I3 refusal code of order", "I3 refusing approver of order");
    }

    @Test
    void an_early_timeout_is_a_violation_if_the_deadline_is_known() {
        publish(ApprovalEvent.REQUESTED, null);
        cancel("APPROVAL_TIMEOUT", null);
        assertThat(violations("CANCELLED", null, "stock", "timeout")).isEmpty();

        run.limits = Tampered.with(run.limits, "approvalDeadline", Duration.ofMinutes(5));

        assertThat(violations("CANCELLED", null, "stock", "timeout")).containsExactly("I9 APPROVAL_TIMEOUT of order");
    }

    @Test
    void an_early_cancellation_by_staff_is_no_timeout() {
        run.limits = Tampered.with(run.limits, "approvalDeadline", Duration.ofMinutes(5));
        publish(ApprovalEvent.REQUESTED, null);
        cancel("BY_STAFF", null);

        assertThat(violations("CANCELLED", null, null, null)).isEmpty();
    }

    @Test
    void an_earlier_release_may_leave_the_approvers_on_a_cancelled_order() {
        publish(ApprovalEvent.REQUESTED, null);
        cancel("BY_STAFF", null);

        assertThat(violations("CANCELLED", "stock", null, null)).isEmpty();
    }

    @Test
    void a_placed_order_holds_credit_only_while_it_awaits_approval() {
        total = cents(500);
        UUID placed = publish("order.placed.v2", null);
        UUID reserved = UUID.randomUUID();
        run.events.add(new Event(reserved, "user.credit-reserved.v1", ORDER, 1, now, ORDER, placed, null, null));
        run.reservations.add(new Ledger.Reservation(ORDER, USER, "WAIVED", total));
        publish(ApprovalEvent.REQUESTED, reserved);
        String stillOpen = "I3 order";

        assertThat(violations("PLACED", "stock", null, null)).containsExactly(stillOpen);
        assertThat(violations("PLACED", null, null, null))
                .containsExactly(stillOpen, "I3 wait for approval of order", "I7 reservations of the PLACED order");
    }

    private void cancel(String shopsReason, UUID cause) {
        reason = shopsReason;
        publish(CANCELLED, cause);
    }

    private UUID publish(String type, UUID cause) {
        UUID id = UUID.randomUUID();
        run.events.add(new Event(
                id, type, ORDER, ++sequence, now, ORDER, cause, total, reason, null, reason != null, false, null));
        run.timelines.add(new Ledger.Line(ORDER, id, true));
        return id;
    }

    private UUID answer(String approver, String code) {
        UUID id = UUID.randomUUID();
        String type = code == null ? ApprovalEvent.GRANTED : ApprovalEvent.REFUSED;
        run.events.add(Event.ofApprover(id, type, ORDER, now, approver, code));
        return id;
    }

    /** Checks the events so far against an order that is stored with these values. */
    private List<String> violations(String status, String awaiting, String refusedBy, String code) {
        run.orders.clear();
        run.orders.add(new Ledger.Order(
                ORDER, USER, total, null, status, reason, "NOTHING", sequence, null, awaiting, refusedBy, code, null));
        run.notifications.clear();
        run.notifications.add(new Ledger.Notification(UUID.randomUUID(), ORDER, USER, "ORDER_" + status, "SENT", null));
        var withoutMailroom = Tampered.with(run.evidence(), "receivedEmails", Optional.empty());
        return Checker.check(Tampered.with(withoutMailroom, "calls", Optional.empty())).stream()
                .map(it -> it.invariant() + " " + it.what())
                .toList();
    }
}
