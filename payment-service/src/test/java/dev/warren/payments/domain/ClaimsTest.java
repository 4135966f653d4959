package dev.warren.payments.domain;

import static dev.warren.payments.Fixtures.CANCELLED;
import static dev.warren.payments.Fixtures.KEYS_VALID_UNTIL;
import static dev.warren.payments.Fixtures.LATER;
import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.TOTAL;
import static dev.warren.payments.Fixtures.aCapturedPayment;
import static dev.warren.payments.Fixtures.aDisputedPayment;
import static dev.warren.payments.Fixtures.after;
import static dev.warren.payments.Fixtures.dispute;
import static dev.warren.payments.Fixtures.given;
import static dev.warren.payments.Fixtures.returned;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.PaymentStep;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

/** The refunds of returns, and how they meet all other ways in which money goes back. */
class ClaimsTest {
    private static final String PREFIX = "refund-" + ORDER;
    private static final Money TEN = Money.parse("EUR 10");
    private static final Money FORTY = Money.parse("EUR 40");
    private static final PaymentInput FIRST = returned(1, TEN);

    private static PaymentInput shown(String key, Money amount, RefundStatus status) {
        String reference = status == RefundStatus.WITHDRAWN ? null : "re" + key;
        return new RefundAnswered(ORDER, Returns.of(new Refund(PREFIX + key, amount, status, reference)));
    }

    private static PaymentInput lost(Money amount) {
        var dispute = new Dispute("dispute-reference", amount, LATER, PaymentStep.Outcome.LOST, null, LATER);
        return new RefundAnswered(ORDER, new Returns(List.of(), List.of(dispute)));
    }

    /** Returns the refunds that are being sent, each with the end of its key. */
    private static List<String> asked(Payment payment) {
        return ((Captured) payment)
                .returns().refunds(RefundStatus.ASKED).stream()
                        .map(it -> it.key().substring(PREFIX.length()) + " " + it.amount())
                        .toList();
    }

    @Test
    void a_return_is_refunded_once() {
        given(aCapturedPayment())
                .when(FIRST)
                .expectEffects(new ProviderCall.GiveBack(
                        ORDER,
                        PREFIX + "-return-1-1",
                        "capture-reference",
                        TEN,
                        LATER.plus(Fixtures.TERMS.keysValidFor())))
                .when(shown("-return-1-1", TEN, RefundStatus.SUCCEEDED))
                .expectEvents(new PaymentStep.RefundSucceeded(
                        Fixtures.aBill().paymentId(), ORDER, Fixtures.USER, TEN, "re-return-1-1"))
                .expectEffects()
                .when(FIRST)
                .expectIgnored();
    }

    @Test
    void another_amount_under_the_number_of_a_return_is_rejected() {
        var refunding = (Captured) after(aCapturedPayment(), FIRST);

        for (Payment payment : List.of(refunding, new Unresolved(refunding, KEYS_VALID_UNTIL))) {
            given(payment)
                    .when(returned(1, FORTY))
                    .expectRejectedContaining("return 1 is already recorded with EUR 10.00, not EUR 40.00");
        }
    }

    @Test
    void a_return_gets_what_an_earlier_refund_has_left_and_the_rest_if_that_is_cancelled() {
        var partlyPaid = after(aCapturedPayment(), shown("-by-amount", FORTY, RefundStatus.PENDING), FIRST);
        assertThat(asked(partlyPaid)).containsExactly("-return-1-1 EUR 2.50");

        assertThat(asked(after(partlyPaid, shown("-by-amount", FORTY, RefundStatus.CANCELLED))))
                .containsExactly("-return-1-1 EUR 2.50", "-return-1-2 EUR 7.50");
    }

    @Test
    void a_later_refund_by_amount_cannot_take_the_money_of_a_return() {
        given(after(aCapturedPayment(), FIRST))
                .when(new RefundAsked(ORDER, new UUID(0, 1), FORTY))
                .expectRejectedContaining("at most the EUR 32.50");
    }

    @Test
    void returns_wait_for_a_dispute_and_get_what_it_has_not_paid_back() {
        var waiting = after(aDisputedPayment(), returned(2, TEN), FIRST);

        assertThat(asked(waiting)).isEmpty();
        assertThat(asked(after(waiting, dispute(PaymentStep.Outcome.WON))))
                .containsExactly("-return-1-1 EUR 10.00", "-return-2-1 EUR 10.00");
        assertThat(asked(after(waiting, dispute(PaymentStep.Outcome.LOST)))).isEmpty();
        assertThat(asked(after(waiting, lost(Money.parse("EUR 14"))))).containsExactly("-return-2-1 EUR 6.00");
    }

    @Test
    void a_chargeback_counts_once_also_against_later_returns_in_any_order() {
        var chargedBack = after(aCapturedPayment(), lost(TEN));

        assertThat(asked(after(chargedBack, FIRST))).isEmpty();
        assertThat(asked(after(chargedBack, FIRST, returned(2, TEN)))).containsExactly("-return-2-1 EUR 10.00");
        assertThat(asked(after(chargedBack, returned(2, TEN), FIRST))).containsExactly("-return-2-1 EUR 10.00");
    }

    @Test
    void an_operator_can_refund_a_return_that_a_chargeback_did_not_concern() {
        var refunded = after(aCapturedPayment(), lost(TEN), FIRST, new RefundAsked(ORDER, new UUID(0, 1), TEN));

        assertThat(((Captured) refunded).left()).isEqualTo(Money.parse("EUR 22.50"));
    }

    @Test
    void a_withdrawn_refund_is_sent_again_under_a_new_key() {
        var withdrawn =
                after(aCapturedPayment(), FIRST, dispute(null), shown("-return-1-1", TEN, RefundStatus.WITHDRAWN));

        assertThat(asked(withdrawn)).isEmpty();
        assertThat(asked(after(withdrawn, dispute(PaymentStep.Outcome.WON)))).containsExactly("-return-1-2 EUR 10.00");
    }

    @Test
    void a_failed_refund_is_left_to_an_operator_and_the_next_return_waits_for_that() {
        var failed = after(aCapturedPayment(), FIRST, shown("-return-1-1", TEN, RefundStatus.FAILED), returned(2, TEN));

        assertThat(asked(failed)).isEmpty();
        assertThat(asked(after(failed, new RetryAsked(ORDER))))
                .containsExactly("-retry-2 EUR 10.00", "-return-2-1 EUR 10.00");
        assertThat(asked(after(failed, new RepaymentRecorded(ORDER)))).containsExactly("-return-2-1 EUR 10.00");
        assertThat(asked(after(failed, CANCELLED))).containsExactly(" " + TOTAL);
    }

    @Test
    void a_retry_that_is_withdrawn_is_still_owed() {
        var withdrawn = shown("-retry-2", TEN, RefundStatus.WITHDRAWN);
        var retried =
                after(aCapturedPayment(), FIRST, shown("-return-1-1", TEN, RefundStatus.FAILED), new RetryAsked(ORDER));

        var won = after(retried, dispute(null), withdrawn, dispute(PaymentStep.Outcome.WON), withdrawn);

        assertThat(PaymentStatus.of(won)).isEqualTo(PaymentStatus.REFUND_FAILED);
        assertThat(asked(after(won, new RetryAsked(ORDER)))).containsExactly("-retry-3 EUR 10.00");
        assertThat(asked(after(retried, CANCELLED, withdrawn))).containsExactly(" EUR 32.50", "-4 EUR 10.00");
    }

    @Test
    void a_refund_that_was_cancelled_at_the_provider_is_not_sent_again() {
        assertThat(asked(after(aCapturedPayment(), FIRST, shown("-return-1-1", TEN, RefundStatus.CANCELLED))))
                .isEmpty();
    }

    @Test
    void a_cancellation_refunds_the_rest_whether_or_not_it_overtakes_the_return() {
        assertThat(asked(after(aCapturedPayment(), FIRST, CANCELLED)))
                .containsExactly("-return-1-1 EUR 10.00", " EUR 32.50");
        assertThat(asked(after(aCapturedPayment(), CANCELLED, FIRST))).containsExactly(" " + TOTAL);
    }

    @Test
    void a_return_waits_until_an_unresolved_refund_is_known() {
        var unresolved = new Unresolved((Captured) after(aCapturedPayment(), FIRST), KEYS_VALID_UNTIL);

        var resolved = after(
                unresolved, returned(2, TEN), new RetryAsked(ORDER), shown("-return-1-1", TEN, RefundStatus.SUCCEEDED));

        assertThat(asked(resolved)).containsExactly("-return-2-1 EUR 10.00");
    }

    @Test
    void the_limit_of_refunds_does_not_apply_and_numbers_with_the_same_first_digit_are_distinct() {
        Payment payment = aCapturedPayment();
        for (int number = 60; number > 0; number--) {
            payment = after(payment, returned(number, Money.parse("EUR 0.50")));
        }

        assertThat(((Captured) payment).left()).isEqualTo(Money.parse("EUR 12.50"));
    }

    @Test
    void after_a_restore_a_return_gets_only_what_the_provider_has_not_refunded_under_its_number() {
        var adopted = after(aCapturedPayment(), shown("-return-1-2", TEN, RefundStatus.SUCCEEDED));

        assertThat(asked(after(adopted, FIRST))).isEmpty();
        assertThat(asked(after(adopted, returned(1, FORTY)))).containsExactly("-return-1-3 EUR 30.00");
    }
}
