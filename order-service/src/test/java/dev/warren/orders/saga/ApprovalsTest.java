package dev.warren.orders.saga;

import static dev.warren.events.CancellationReason.APPROVAL_REFUSED;
import static dev.warren.events.CancellationReason.APPROVAL_TIMEOUT;
import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.START;
import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static dev.warren.orders.Fixtures.aFreePurchase;
import static dev.warren.orders.Fixtures.aPurchase;
import static dev.warren.orders.Fixtures.aPurchaseWithReference;
import static dev.warren.orders.Fixtures.anOrderAwaitingApproval;
import static dev.warren.orders.Fixtures.anOrderAwaitingCredit;
import static dev.warren.orders.saga.Outstanding.NOTHING;
import static dev.warren.orders.saga.Outstanding.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ApprovalEvent.ApprovalRequested;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Order.AwaitingApproval;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Refusal;
import dev.warren.orders.saga.OrderInput.ApprovalGranted;
import dev.warren.orders.saga.OrderInput.ApprovalRefused;
import dev.warren.orders.saga.OrderInput.CreditReleased;
import dev.warren.orders.saga.OrderInput.CreditReserved;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import dev.warren.simulation.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApprovalsTest {

    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final Instant NOW = START.plus(Duration.ofMinutes(3));

    private final OrderSaga saga = new OrderSaga(Fixtures.DEADLINES, new Approvals("stock,fraud", DEADLINE));
    private final AwaitingApproval waiting = anOrderAwaitingApproval(aPurchase(), "fraud", "stock");

    @Test
    void reserved_credit_publishes_one_request_with_the_reference_and_starts_the_deadline() {
        var purchase = aPurchaseWithReference();
        Story.of(saga)
                .givenState(anOrderAwaitingCredit(purchase))
                .at(NOW)
                .when(new CreditReserved(ORDER, USER, TOTAL))
                .expectState(new AwaitingApproval(
                        purchase, new Progress(2, START, NOW), NOW.plus(DEADLINE), List.of("fraud", "stock")))
                .expectPublished(new PublishedEvent(
                        new ApprovalRequested(ORDER, USER, Fixtures.ITEMS, TOTAL, "DE", "cart-1042"), 2, NOW));
    }

    @Test
    void a_free_order_begins_with_the_request_and_is_confirmed_by_the_last_grant() {
        var free = aFreePurchase().placed();
        Story.of(saga)
                .at(NOW)
                .when(new PlaceOrder(aFreePurchase()))
                .expectPublished(new PublishedEvent(
                        new ApprovalRequested(ORDER, USER, free.items(), free.total(), "JP", null), 1, NOW))
                .when(new ApprovalGranted(ORDER, "fraud"))
                .when(new ApprovalGranted(ORDER, "stock"))
                .expectPublished(
                        new PublishedEvent(new OrderConfirmed(ORDER, USER, free.total(), free.items(), "JP"), 2, NOW));
    }

    @Test
    void a_partial_grant_only_removes_its_name_which_a_resend_does_not_restore() {
        Story.of(saga)
                .givenState(waiting)
                .at(NOW)
                .when(new ApprovalGranted(ORDER, "stock"))
                .expectState(anOrderAwaitingApproval(aPurchase(), "fraud"))
                .when(new ResendRequest(ORDER))
                .expectState(new AwaitingApproval(
                        aPurchase(), new Progress(3, START, NOW), waiting.deadline(), List.of("fraud")));
    }

    @Test
    void a_postponed_order_still_awaits_its_approvers() {
        assertThat(waiting.postponed(DEADLINE))
                .isEqualTo(new AwaitingApproval(
                        aPurchase(), waiting.progress(), waiting.deadline().plus(DEADLINE), waiting.pending()));
    }

    @Test
    void a_refusal_is_published_with_its_own_reason_and_survives_a_resend_and_the_release() {
        var refusal = new Refusal(List.of("stock"), "out-of-stock");
        Story.of(saga)
                .givenState(waiting)
                .at(NOW)
                .when(new ApprovalRefused(ORDER, "stock", "out-of-stock"))
                .expectEvents(new OrderCancelled(ORDER, USER, TOTAL, APPROVAL_REFUSED, true))
                .when(new ResendRequest(ORDER))
                .when(new CreditReleased(ORDER, USER, TOTAL))
                .expectState(new Cancelled(
                        aPurchase(),
                        new Progress(4, START, NOW),
                        APPROVAL_REFUSED,
                        NOTHING,
                        null,
                        null,
                        refusal,
                        null));
    }

    @Test
    void the_deadline_is_a_refusal_by_every_silent_approver() {
        var refusal = new Refusal(List.of("fraud", "stock"), "timeout");
        var progress = new Progress(3, START, waiting.deadline());
        Story.of(saga)
                .givenState(waiting)
                .at(waiting.deadline())
                .when(new DeadlinePassed(ORDER))
                .expectState(
                        new Cancelled(aPurchase(), progress, APPROVAL_TIMEOUT, RELEASE, null, null, refusal, null));
    }

    @Test
    void the_setting_may_be_blank_and_may_contain_spaces_and_repetitions() {
        assertThat(new Approvals(" ", DEADLINE).approvers()).isEmpty();
        assertThat(new Approvals("stock, fraud,stock", DEADLINE).approvers()).containsExactly("fraud", "stock");
    }

    @ParameterizedTest
    @ValueSource(strings = {",", "stock,", "stock,,fraud", "stock fraud", "stock;fraud", "Stock", "../stock"})
    void a_malformed_setting_is_rejected_with_its_value(String setting) {
        assertThatThrownBy(() -> new Approvals(setting, DEADLINE))
                .hasMessageContainingAll("orders.approvals", '"' + setting + '"');
    }

    @Test
    void the_deadline_must_be_positive() {
        assertThatThrownBy(() -> new Approvals("stock", Duration.ZERO))
                .hasMessageContaining("orders.approval-deadline");
    }
}
