package dev.warren.payments.domain;

import static dev.warren.payments.Fixtures.CANCELLED;
import static dev.warren.payments.Fixtures.LATER;
import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.START;
import static dev.warren.payments.Fixtures.TOTAL;
import static dev.warren.payments.Fixtures.aCapturedPayment;
import static dev.warren.payments.Fixtures.after;
import static dev.warren.payments.Fixtures.given;
import static dev.warren.payments.domain.PaymentTableTest.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentStep;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

/** Refunds and disputes that are created, changed or cancelled outside the service. */
class ChangesAtProviderTest {
    private static final Money PART = Money.parse("EUR 12.50");
    private static final Money REST = Money.parse("EUR 30.00");

    private static PaymentInput shown(Refund... refunds) {
        return new RefundAnswered(ORDER, new Returns(List.of(refunds), List.of()));
    }

    private static Refund part(RefundStatus status) {
        return new Refund("re_part", PART, status, "re_part");
    }

    private static PaymentInput dispute(String status, Instant until, Instant readAt) {
        return new RefundAnswered(
                ORDER, new Returns(List.of(), List.of(new Dispute("du_1", TOTAL, until, null, status, readAt))));
    }

    private static List<Money> asked(Payment payment) {
        return ((Captured) payment)
                .returns().refunds(RefundStatus.ASKED).stream()
                        .map(Refund::amount)
                        .toList();
    }

    @Test
    void a_cancellation_refunds_what_the_dashboard_has_left_and_reports_no_failure() {
        var news =
                shown(new Refund("refund-" + ORDER, TOTAL, RefundStatus.WITHDRAWN, null), part(RefundStatus.PENDING));

        assertThat(outcome(given(Fixtures.aPaymentBeingRefunded()).when(news))).isEqualTo("REFUNDING, calls GiveBack");
        assertThat(asked(after(Fixtures.aPaymentBeingRefunded(), news))).containsExactly(REST);
    }

    @Test
    void a_cancelled_refund_is_not_owed_and_its_amount_can_be_refunded_again() {
        var refunded = after(aCapturedPayment(), shown(part(RefundStatus.SUCCEEDED)));
        var cancelled = after(refunded, shown(part(RefundStatus.CANCELLED)), shown(part(RefundStatus.SUCCEEDED)));

        assertThat(outcome(given(refunded).when(shown(part(RefundStatus.CANCELLED)))))
                .isEqualTo("CAPTURED, says RefundCancelled 3");
        assertThat(outcome(given(cancelled).when(new RetryAsked(ORDER)))).isEqualTo("impossible");
        assertThat(asked(after(cancelled, CANCELLED))).containsExactly(TOTAL);
    }

    @Test
    void a_cancelled_order_is_still_refunded_in_full_if_an_earlier_partial_refund_is_cancelled() {
        var payment = after(
                aCapturedPayment(),
                shown(part(RefundStatus.SUCCEEDED)),
                CANCELLED,
                shown(part(RefundStatus.CANCELLED)));

        assertThat(asked(payment)).containsExactly(REST, PART);
    }

    @Test
    void the_cancelled_refund_of_a_cancellation_is_left_to_an_operator() {
        var withheld = after(Fixtures.aPaymentBeingRefunded(), Fixtures.refund(RefundStatus.CANCELLED));

        assertThat(asked(withheld)).isEmpty();
        assertThat(asked(after(withheld, new RefundAsked(ORDER, new UUID(0, 1), PART))))
                .containsExactly(PART);
        assertThat(outcome(given(withheld).when(new RepaymentRecorded(ORDER))))
                .isEqualTo("REFUNDED, says PaymentRefunded 3");
    }

    private static Payment withheldAfterAPartialRefund() {
        return after(
                aCapturedPayment(),
                shown(part(RefundStatus.SUCCEEDED)),
                CANCELLED,
                shown(new Refund("refund-" + ORDER, REST, RefundStatus.CANCELLED, "re_rest")));
    }

    @Test
    void what_an_operator_has_paid_again_is_no_longer_withheld() {
        var paidAgain = after(
                withheldAfterAPartialRefund(), shown(new Refund("re_again", REST, RefundStatus.SUCCEEDED, "re_again")));

        assertThat(asked(after(paidAgain, shown(part(RefundStatus.CANCELLED))))).containsExactly(PART);
    }

    @Test
    void the_replacement_of_a_failed_refund_pays_nothing_of_what_is_withheld() {
        var failed = after(withheldAfterAPartialRefund(), shown(part(RefundStatus.FAILED)));

        assertThat(asked(after(failed, new RetryAsked(ORDER)))).containsExactly(PART);
        assertThat(asked(after(failed, shown(new Refund("re_again", PART, RefundStatus.SUCCEEDED, "re_again")))))
                .isEmpty();
    }

    @Test
    void a_cancellation_after_a_lost_dispute_is_answered_with_a_chargeback_also_when_it_is_resent() {
        var lost = after(aCapturedPayment(), Fixtures.dispute(PaymentStep.Outcome.LOST));
        var event = chargedBack(TOTAL, "dispute-reference");

        given(lost).when(CANCELLED).expectEvents(event).when(Fixtures.REQUESTED).expectEvents(event);
    }

    @Test
    void after_a_lost_dispute_about_a_part_only_the_rest_is_published_as_refunded() {
        var dispute = new Dispute("du_1", PART, LATER, PaymentStep.Outcome.LOST, null, null);
        var refunding = after(
                aCapturedPayment(), new RefundAnswered(ORDER, new Returns(List.of(), List.of(dispute))), CANCELLED);

        given(refunding)
                .when(shown(new Refund("refund-" + ORDER, REST, RefundStatus.SUCCEEDED, "re_rest")))
                .expectEvents(
                        new PaymentStep.RefundSucceeded(
                                Fixtures.aBill().paymentId(), ORDER, Fixtures.USER, REST, "re_rest"),
                        chargedBack(PART, "du_1"));
    }

    private static PaymentEvent chargedBack(Money amount, String dispute) {
        return new PaymentEvent.PaymentChargedBack(Fixtures.aBill().paymentId(), ORDER, Fixtures.USER, amount, dispute);
    }

    @Test
    void a_failure_names_its_refund() {
        given(after(aCapturedPayment(), shown(part(RefundStatus.SUCCEEDED))))
                .when(shown(part(RefundStatus.FAILED)))
                .expectEvents(new PaymentStep.RefundFailed(
                        Fixtures.aBill().paymentId(), ORDER, Fixtures.USER, PART, "re_part"));
    }

    @Test
    void a_failed_refund_that_was_repaid_another_way_is_never_sent_again() {
        var repaid = after(
                aCapturedPayment(),
                shown(part(RefundStatus.FAILED)),
                new RepaymentRecorded(ORDER),
                shown(part(RefundStatus.FAILED)));

        assertThat(PaymentStatus.of(repaid)).isEqualTo(PaymentStatus.CAPTURED);
        given(repaid).when(new RepaymentRecorded(ORDER)).expectIgnored();
        assertThat(asked(after(repaid, CANCELLED))).containsExactly(REST);
        given(aCapturedPayment())
                .when(new RepaymentRecorded(ORDER))
                .expectRejectedContaining("cannot be marked as repaid");
    }

    @Test
    void the_latest_reading_of_a_dispute_counts_and_only_a_new_deadline_is_published() {
        Instant due = START.plus(Duration.ofDays(7));
        var open = after(aCapturedPayment(), dispute("needs_response", due, START));
        var review = dispute("under_review", due, LATER);

        assertThat(outcome(given(open).when(dispute("needs_response", due.minusSeconds(3600), LATER))))
                .isEqualTo("DISPUTED, says PaymentDisputed 3");
        assertThat(outcome(given(open).when(review))).isEqualTo("DISPUTED");
        assertThat(((Captured) after(open, review, dispute("needs_response", due, START)))
                        .returns()
                        .disputes())
                .extracting(Dispute::status)
                .containsExactly("under_review");
    }
}
