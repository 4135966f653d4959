package dev.warren.payments.domain;

import static dev.warren.payments.Fixtures.CANCELLED;
import static dev.warren.payments.Fixtures.DEADLINE;
import static dev.warren.payments.Fixtures.KEYS_VALID_UNTIL;
import static dev.warren.payments.Fixtures.LATER;
import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.REQUESTED;
import static dev.warren.payments.Fixtures.START;
import static dev.warren.payments.Fixtures.TERMS;
import static dev.warren.payments.Fixtures.TOTAL;
import static dev.warren.payments.Fixtures.USER;
import static dev.warren.payments.Fixtures.aBill;
import static dev.warren.payments.Fixtures.aCaptureThatNobodyAnswered;
import static dev.warren.payments.Fixtures.aCapturedPayment;
import static dev.warren.payments.Fixtures.aDeclinedPayment;
import static dev.warren.payments.Fixtures.aPaymentBeingCaptured;
import static dev.warren.payments.Fixtures.aPaymentBeingRefunded;
import static dev.warren.payments.Fixtures.aRefundedPayment;
import static dev.warren.payments.Fixtures.given;
import static dev.warren.payments.domain.PaymentTableTest.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.CancellationReason;
import dev.warren.events.OrderEvent;
import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentEvent.PaymentCaptured;
import dev.warren.events.PaymentId;
import dev.warren.events.PaymentRefusal;
import dev.warren.events.PaymentStep;
import dev.warren.events.UserId;
import dev.warren.messaging.PublishedEvent;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentInput.CaptureAnswered;
import dev.warren.payments.domain.PaymentInput.CaptureUnknown;
import dev.warren.payments.domain.PaymentInput.MethodChosen;
import dev.warren.payments.domain.PaymentInput.OrderCancelled;
import dev.warren.payments.domain.PaymentInput.PaymentRequested;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundUnknown;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.ProviderCall.Capture;
import dev.warren.payments.domain.ProviderCall.GiveBack;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.time.Duration;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@link PaymentTableTest} says in a word, told in full where no recorded flow tells it: see FixturesIT. */
class PaymentDeciderTest {

    private static final PaymentId PAYMENT = aBill().paymentId();
    private static final Capture THE_CAPTURE =
            new Capture(new Charge(ORDER, USER, TOTAL, "pm_card_visa", 1, null), KEYS_VALID_UNTIL);
    private static final PublishedEvent CAPTURED_LATER =
            new PublishedEvent(new PaymentCaptured(PAYMENT, ORDER, USER, TOTAL, "capture-reference"), 1, LATER);

    @Test
    void a_requested_payment_is_captured_with_a_deadline_by_which_it_is_asked_for_again() {
        given(null)
                .at(START)
                .when(REQUESTED)
                .expectState(new Capturing(aBill(), false, new Asking(START, 0, START.plusSeconds(12))))
                .expectEvents()
                .expectEffects(THE_CAPTURE);
    }

    @Test
    void an_uncertain_capture_is_no_decline_and_is_asked_for_again_after_a_pause_that_doubles() {
        given(aPaymentBeingCaptured())
                .when(new CaptureUnknown(ORDER))
                .expectState(aPaymentBeingCaptured().asking(new Asking(START, 1, LATER.plusMillis(200))))
                .expectEvents()
                .expectEffects();
        given(aPaymentBeingCaptured().asking(new Asking(START, 3, START)))
                .when(new CaptureUnknown(ORDER))
                .expectState(aPaymentBeingCaptured().asking(new Asking(START, 4, LATER.plusMillis(1600))));
        given(aPaymentBeingCaptured().asking(new Asking(START, 3000, START)))
                .when(new CaptureUnknown(ORDER))
                .expectState(aPaymentBeingCaptured().asking(new Asking(START, 3001, LATER.plusSeconds(30))));
    }

    @Test
    void a_call_without_an_answer_is_made_again_with_the_same_key() {
        given(aPaymentBeingCaptured())
                .when(DEADLINE)
                .expectState(aPaymentBeingCaptured().asking(new Asking(START, 0, LATER.plusSeconds(12))))
                .expectEffects(THE_CAPTURE);
    }

    @Test
    void a_deadline_that_was_moved_meanwhile_is_no_reason_to_ask() {
        given(aPaymentBeingCaptured()).at(START.plusSeconds(11)).when(DEADLINE).expectIgnored();
        given(aPaymentBeingRefunded()).at(START.plusSeconds(11)).when(DEADLINE).expectIgnored();
    }

    @Test
    void a_key_that_the_provider_may_have_forgotten_is_never_sent_again() {
        given(aPaymentBeingCaptured())
                .at(KEYS_VALID_UNTIL)
                .when(DEADLINE)
                .expectState(new Unresolved(aPaymentBeingCaptured(), KEYS_VALID_UNTIL).with(aBill().with(null, 2)))
                .expectEvents()
                .expectEffects();
    }

    @Test
    void an_answer_that_comes_after_all_resolves_a_payment_even_if_its_order_was_cancelled() {
        given(aCaptureThatNobodyAnswered().cancelled())
                .when(Fixtures.capture(new CaptureAnswer.Taken("capture-reference")))
                .expectPublished(CAPTURED_LATER)
                .expectEffects(new GiveBack(
                        ORDER, "refund-" + ORDER, "capture-reference", TOTAL, LATER.plus(Duration.ofHours(23)), null));
    }

    @Test
    void an_uncertain_refund_is_asked_for_again_with_the_same_key() {
        given(aPaymentBeingRefunded())
                .when(new RefundUnknown(ORDER))
                .expectState(aPaymentBeingRefunded().asking(new Asking(START, 1, LATER.plusMillis(200))));
        given(aPaymentBeingRefunded())
                .when(DEADLINE)
                .expectState(aPaymentBeingRefunded().asking(new Asking(START, 0, LATER.plusSeconds(12))))
                .expectEffects(
                        new GiveBack(ORDER, "refund-" + ORDER, "capture-reference", TOTAL, KEYS_VALID_UNTIL, null));
    }

    @Test
    void an_answered_payment_says_the_same_event_again() {
        given(aCapturedPayment())
                .when(REQUESTED)
                .expectState(aCapturedPayment())
                .expectPublished(new PublishedEvent(aCapturedPayment().event(), 1, START));
        given(aDeclinedPayment())
                .when(REQUESTED)
                .expectState(aDeclinedPayment())
                .expectPublished(new PublishedEvent(aDeclinedPayment().event(), 1, START));
        given(aRefundedPayment())
                .when(REQUESTED)
                .expectState(aRefundedPayment())
                .expectPublished(new PublishedEvent(((Payment.Captured) aRefundedPayment()).event(), 2, START));
    }

    @Test
    void an_order_that_now_names_another_amount_payer_or_method_is_impossible() {
        var cent = Money.parse("EUR 0.01");
        var somebody = UserId.parse("019a0b1c-0000-7000-8000-000000000002");
        given(aCapturedPayment())
                .when(new OrderCancelled(ORDER, USER, cent))
                .expectRejected(reason("order cancelled", "the payment amount is EUR 42.50, not EUR 0.01"));
        given(aPaymentBeingCaptured())
                .when(new OrderCancelled(ORDER, somebody, TOTAL))
                .expectRejected(reason(
                        "order cancelled", "the payment belongs to user %s, not user %s".formatted(USER, somebody)));
        given(aDeclinedPayment())
                .when(new PaymentRequested(ORDER, USER, Money.parse("USD 42.50"), "pm_card_visa"))
                .expectRejected(reason("payment requested", "the payment amount is EUR 42.50, not USD 42.50"));
        given(aRefundedPayment())
                .when(new PaymentRequested(ORDER, USER, TOTAL, "pm_card_slow"))
                .expectRejected(
                        reason("payment requested", "the payment was requested with a different payment method"));
    }

    @Test
    void a_capture_has_one_key_for_each_order() {
        assertThat(THE_CAPTURE.charge().key()).isEqualTo("capture-019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071");
    }

    @Test
    void what_has_a_reference_is_looked_up_however_late() {
        assertThat(outcome(given(Fixtures.aPaymentWaitingFor(Stage.BANK))
                        .at(START.plus(Duration.ofDays(40)))
                        .when(DEADLINE)))
                .isEqualTo("SETTLING, calls Capture");
    }

    @Test
    void a_customer_who_does_nothing_has_the_payment_cancelled() {
        for (var stage : List.of(Stage.AUTHENTICATION, Stage.ANOTHER_METHOD)) {
            given(Fixtures.aPaymentWaitingFor(stage))
                    .at(START.plus(TERMS.customerWait()))
                    .when(DEADLINE)
                    .expectEffects(new ProviderCall.Cancel(ORDER, "capture-reference", 1));
        }
    }

    @Test
    void only_a_step_that_the_customer_left_undone_is_abandoned_and_a_declined_card_is_not() {
        for (var stage : List.of(Stage.AUTHENTICATION, Stage.INSTRUCTIONS, Stage.ANOTHER_METHOD)) {
            given(Fixtures.aPaymentWaitingFor(stage))
                    .at(START.plus(TERMS.bankWait()))
                    .when(Fixtures.capture(new CaptureAnswer.Refused()))
                    .expectEvents(new PaymentEvent.PaymentDeclined(
                            PAYMENT,
                            ORDER,
                            USER,
                            TOTAL,
                            PaymentRefusal.DECLINED_BY_PROVIDER,
                            stage == Stage.ANOTHER_METHOD ? null : true));
        }
    }

    @Test
    void the_cancellation_of_a_free_order_stores_nothing() {
        given(null).when(new OrderCancelled(ORDER, USER, Money.parse("EUR 0"))).expectIgnored();
    }

    @Test
    void an_old_decline_is_not_held_against_the_next_card_and_the_fifth_is_the_last() {
        var declined = new CaptureAnswer.Waiting(Stage.ANOTHER_METHOD);
        var payment =
                Fixtures.after(Fixtures.aPaymentWaitingFor(Stage.ANOTHER_METHOD), new MethodChosen(ORDER, "pm_2"));
        given(payment).when(Fixtures.capture(declined)).expectIgnored();

        for (int card = 2; card < 5; card++) {
            payment = Fixtures.after(
                    payment, new CaptureAnswered(ORDER, card, declined), new MethodChosen(ORDER, "pm_next"));
        }

        given(payment)
                .when(new CaptureAnswered(ORDER, 5, declined))
                .expectEvents()
                .expectEffects(new ProviderCall.Cancel(ORDER, "capture-reference", 5));
    }

    @Test
    void an_authentication_is_abandoned_for_a_different_method_unless_it_is_the_fifth() {
        var waiting = new CaptureAnswer.Waiting(Stage.AUTHENTICATION);
        var payment = Fixtures.aPaymentWaitingFor(Stage.AUTHENTICATION);
        given(payment).when(new MethodChosen(ORDER, "pm_card_visa")).expectIgnored();

        for (int card = 2; card <= 5; card++) {
            payment = Fixtures.after(
                    payment, new MethodChosen(ORDER, "pm_" + card), new CaptureAnswered(ORDER, card, waiting));
        }

        given(payment)
                .when(new MethodChosen(ORDER, "pm_6"))
                .expectRejectedContaining("cannot change its payment method");
    }

    @Test
    void a_voucher_may_take_as_long_as_a_bank() {
        var payment = (Payment.Capturing) Fixtures.aPaymentWaitingFor(Stage.INSTRUCTIONS);

        assertThat(payment.attempt().until()).isEqualTo(START.plus(TERMS.bankWait()));
    }

    @Test
    void the_reference_goes_to_the_provider_and_with_the_locale_into_the_news_of_a_settling_payment() {
        var event =
                new OrderEvent.PaymentRequested(ORDER, USER, TOTAL, "pm_card_visa", null, null, null, "cart-1", "de");
        var request = new PaymentDecider(TERMS).toInput(event, 2);
        var charge = new Charge(ORDER, USER, TOTAL, "pm_card_visa", 1, null, null, false, null, "cart-1");

        given(null)
                .at(START)
                .when(request)
                .expectEffects(new Capture(charge, KEYS_VALID_UNTIL))
                .when(Fixtures.capture(new CaptureAnswer.Waiting(Stage.BANK)))
                .expectEvents(new PaymentStep.PaymentSettling(
                        PAYMENT, ORDER, USER, TOTAL, START.plus(TERMS.bankWait()), "cart-1", "de"));
    }

    @ParameterizedTest
    @CsvSource({"pm_Reported, pm_Reported", ", ctoken_2", "not-a-token,"})
    void the_capture_of_a_later_attempt_names_the_method_that_paid_also_when_it_is_resent(
            String reported, String named) {
        var event = new PaymentCaptured(PAYMENT, ORDER, USER, TOTAL, "capture-reference", named);

        given(Fixtures.after(Fixtures.aPaymentWaitingFor(Stage.ANOTHER_METHOD), new MethodChosen(ORDER, "ctoken_2")))
                .when(new CaptureAnswered(ORDER, 2, new CaptureAnswer.Taken("capture-reference", reported)))
                .expectEvents(event)
                .when(Fixtures.returned(1, TOTAL))
                .when(REQUESTED)
                .expectEvents(event);
    }

    @Test
    void the_capture_of_the_first_attempt_names_no_method() {
        given(aPaymentBeingCaptured())
                .when(Fixtures.capture(new CaptureAnswer.Taken("capture-reference", "pm_Reported")))
                .expectPublished(CAPTURED_LATER);
    }

    @Test
    void it_hears_requests_and_cancellations() {
        var decider = new PaymentDecider(TERMS);
        assertThat(decider.toInput(new OrderEvent.PaymentRequested(ORDER, USER, TOTAL, "pm_card_visa"), 2))
                .isEqualTo(REQUESTED);
        assertThat(decider.toInput(
                        new OrderEvent.OrderCancelled(ORDER, USER, TOTAL, CancellationReason.BY_CUSTOMER), 3))
                .isEqualTo(CANCELLED);
        assertThatThrownBy(() -> decider.toInput(new OrderEvent.OrderConfirmed(ORDER, USER, TOTAL), 3))
                .hasMessage("payment-service does not consume OrderConfirmed;"
                        + " it consumes only PaymentRequested, OrderCancelled and ItemsReturned");
    }

    @Test
    void a_failed_refund_is_not_retried_once_the_provider_shows_it_or_its_like_as_made() {
        var part = Money.parse("EUR 10");
        var failed = Fixtures.after(
                aCapturedPayment(),
                new RefundAnswered(ORDER, Returns.of(new Refund("ours", part, RefundStatus.FAILED, null))));

        for (String key : List.of("ours", "by hand")) {
            var made = Fixtures.after(
                    failed,
                    new RefundAnswered(ORDER, Returns.of(new Refund(key, part, RefundStatus.SUCCEEDED, "re_1"))));
            assertThat(outcome(given(made).when(new RetryAsked(ORDER)))).isEqualTo("impossible");
        }
    }

    @Test
    void a_cancelled_order_is_refunded_when_its_lost_dispute_is_won_after_all() {
        var lost = Fixtures.after(Fixtures.aDisputedPayment(), CANCELLED, Fixtures.dispute(PaymentStep.Outcome.LOST));

        assertThat(outcome(given(lost).when(Fixtures.dispute(PaymentStep.Outcome.WON))))
                .isEqualTo("REFUNDING, says DisputeClosed 5, calls GiveBack");
    }

    private static String reason(String input, String because) {
        return "'%s' for order %s was rejected: %s".formatted(input, ORDER, because);
    }
}
