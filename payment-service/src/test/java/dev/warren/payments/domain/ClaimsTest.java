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
import static dev.warren.payments.Fixtures.owed;
import static dev.warren.payments.Fixtures.returned;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentStep;
import dev.warren.events.ReturnedUnits;
import dev.warren.messaging.Decision.Decided;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentInput.DecisionMade;
import dev.warren.payments.domain.PaymentInput.ItemsReturned;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.RefundBasis;
import dev.warren.payments.provider.Returns;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

/** The refunds of returns, and how they meet all other ways in which money goes back. */
class ClaimsTest {
    private static final String PREFIX = "refund-" + ORDER;
    private static final Money TEN = Money.parse("EUR 10");
    private static final Money FORTY = Money.parse("EUR 40");
    private static final PaymentInput FIRST = returned(1, TEN);
    private static final Money ZERO = Money.parse("EUR 0");

    /** Stripe stores this hash with refunds, so it must never change. */
    private static final String UNITS_OF_FIRST = "bcaf9b59-00af-350b-8e46-5a7de72aa557";

    private static PaymentInput shown(String key, Money amount, RefundStatus status) {
        String reference = status == RefundStatus.WITHDRAWN ? null : "re" + key;
        return new RefundAnswered(ORDER, Returns.of(new Refund(PREFIX + key, amount, status, reference)));
    }

    private static PaymentInput lost(Money amount) {
        var dispute = new Dispute("dispute-reference", amount, LATER, PaymentStep.Outcome.LOST, null, LATER);
        return new RefundAnswered(ORDER, new Returns(List.of(), List.of(dispute)));
    }

    private static PaymentInput inDashboard(String reference, Money amount) {
        return new RefundAnswered(ORDER, Returns.of(new Refund(reference, amount, RefundStatus.SUCCEEDED, reference)));
    }

    private static PaymentInput inquiry(PaymentStep.Outcome outcome) {
        var inquiry = new Dispute("dispute-reference", TOTAL, LATER, outcome, null, null, true);
        return new RefundAnswered(ORDER, new Returns(List.of(), List.of(inquiry)));
    }

    private static PaymentInput decision(String owed, Money refund) {
        return new DecisionMade(ORDER, owed, refund, Fixtures.operator(null, ExpectedVersion.NONE));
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
                        LATER.plus(Fixtures.TERMS.keysValidFor()),
                        new RefundBasis(
                                Set.of(), UNITS_OF_FIRST, new RefundBasis.OtherAttempts(PREFIX + "-return-1-", ZERO))))
                .when(shown("-return-1-1", TEN, RefundStatus.SUCCEEDED))
                .expectEvents(new PaymentStep.RefundSucceeded(
                        Fixtures.aBill().paymentId(), ORDER, Fixtures.USER, TEN, "re-return-1-1"))
                .expectEffects()
                .when(FIRST)
                .expectIgnored();
    }

    @Test
    void another_amount_or_other_units_under_the_number_of_a_return_are_rejected() {
        var refunding = (Captured) after(aCapturedPayment(), FIRST);

        for (Payment payment : List.of(refunding, new Unresolved(refunding, KEYS_VALID_UNTIL))) {
            given(payment)
                    .when(returned(1, FORTY))
                    .expectRejectedContaining("return 1 is already recorded with EUR 10.00, not EUR 40.00");
            var otherLine = List.of(new ReturnedUnits(2, "MUG", 1, true, TEN));
            given(payment)
                    .when(new ItemsReturned(ORDER, Fixtures.USER, TOTAL, 1, TEN, otherLine, ZERO))
                    .expectRejectedContaining("return 1 is already recorded with other units");
        }
    }

    @Test
    void a_return_gets_what_an_earlier_refund_has_left_and_the_rest_if_that_is_cancelled() {
        var partlyPaid =
                after(aCapturedPayment(), shown("-by-amount", FORTY, RefundStatus.PENDING), returned(1, TEN, FORTY));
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
    void returns_are_listed_during_a_dispute_and_an_operator_decides_if_it_takes_a_part() {
        var waiting = after(aDisputedPayment(), returned(2, TEN), FIRST);

        assertThat(owed(waiting)).containsExactly("return-1 EUR 10.00 DISPUTE []", "return-2 EUR 10.00 DISPUTE []");
        assertThat(asked(after(waiting, dispute(PaymentStep.Outcome.WON))))
                .containsExactly("-return-1-1 EUR 10.00", "-return-2-1 EUR 10.00");
        assertThat(owed(after(waiting, dispute(PaymentStep.Outcome.LOST)))).isEmpty();
        assertThat(owed(after(waiting, lost(Money.parse("EUR 30")))))
                .containsExactly(
                        "return-1 EUR 10.00 UNASSIGNED_MONEY [DECIDE]", "return-2 EUR 2.50 UNASSIGNED_MONEY [DECIDE]");
    }

    @Test
    void a_chargeback_that_the_operator_saw_is_not_matched_with_the_return() {
        assertThat(asked(after(aCapturedPayment(), lost(TEN), returned(1, TEN, TEN))))
                .containsExactly("-return-1-1 EUR 10.00");
    }

    @Test
    void an_operator_pays_a_part_or_nothing_of_a_return_that_unassigned_money_overtook() {
        var waiting = after(aCapturedPayment(), inDashboard("re_1", TEN), FIRST);
        assertThat(asked(waiting)).isEmpty();

        var paid = (Captured) after(waiting, decision("return-1", Money.parse("EUR 4")));
        assertThat(asked(paid)).containsExactly("-return-1-1 EUR 4.00");
        assertThat(paid.authors()).containsEntry(PREFIX + "-return-1-1", "olga");
        assertThat(paid.unassigned()).isEqualTo(TEN);
        assertThat(owed(paid)).isEmpty();

        var closed = after(waiting, decision("return-1", ZERO));
        assertThat(asked(closed)).isEmpty();
        assertThat(Owed.needsOperator(closed)).isFalse();
        given(closed).when(FIRST).expectIgnored();
        given(closed).when(decision("return-1", TEN)).expectRejectedContaining("has no return-1 to decide on");
        given(waiting).when(decision("return-1", FORTY)).expectRejectedContaining("from zero to the EUR 10.00");
    }

    @Test
    void a_cancellation_leaves_what_was_closed_without_paying_to_an_operator() {
        var waiting = after(aCapturedPayment(), inDashboard("re_1", TEN), FIRST);
        assertThat(asked(after(waiting, CANCELLED))).containsExactly(" EUR 32.50");

        var cancelled = after(waiting, decision("return-1", ZERO), CANCELLED);

        assertThat(asked(cancelled)).containsExactly(" EUR 22.50");
        assertThat(owed(cancelled)).containsExactly("cancellation EUR 10.00 CLOSED_EARLIER [REFUND, REPAID]");
        assertThat(owed(after(cancelled, new RefundAsked(ORDER, new UUID(0, 1), null))))
                .isEmpty();
        assertThat(owed(after(cancelled, new RepaymentRecorded(ORDER, seeing(cancelled)))))
                .isEmpty();
    }

    @Test
    void the_return_of_an_earlier_release_is_refunded_as_there_unless_more_goes_back_while_it_waits() {
        var inherited = returned(1, TEN, null);
        assertThat(asked(after(aCapturedPayment(), inDashboard("re_1", TEN), inherited)))
                .containsExactly("-return-1-1 EUR 10.00");

        var overtaken =
                after(aDisputedPayment(), inherited, inDashboard("re_1", TEN), dispute(PaymentStep.Outcome.WON));
        assertThat(owed(overtaken)).containsExactly("return-1 EUR 10.00 UNASSIGNED_MONEY [DECIDE]");
    }

    @Test
    void what_an_earlier_release_counted_as_paid_by_a_chargeback_is_listed_and_not_sent() {
        var payment =
                after(aCapturedPayment(), lost(Money.parse("EUR 14")), returned(1, TEN, null), returned(2, TEN, null));

        assertThat(asked(payment)).containsExactly("-return-2-1 EUR 6.00");
        assertThat(owed(payment))
                .containsExactly(
                        "return-1 EUR 10.00 EARLIER_RELEASE [DECIDE]", "return-2 EUR 4.00 EARLIER_RELEASE [DECIDE]");
        assertThat(owed(after(payment, decision("return-1", ZERO))))
                .containsExactly("return-2 EUR 4.00 EARLIER_RELEASE [DECIDE]");
    }

    @Test
    void an_inquiry_holds_only_what_an_earlier_release_would_have_held() {
        var inquired = after(aCapturedPayment(), inquiry(null));
        assertThat(asked(after(inquired, FIRST))).containsExactly("-return-1-1 EUR 10.00");
        assertThat(asked(after(inquired, new RefundAsked(ORDER, new UUID(0, 1), TEN))))
                .hasSize(1);
        assertThat(((Captured) after(inquired, CANCELLED, Fixtures.refund(RefundStatus.SUCCEEDED))).event())
                .isInstanceOf(PaymentEvent.PaymentRefunded.class);

        var inherited = after(inquired, returned(1, TEN, null));
        assertThat(owed(inherited)).containsExactly("return-1 EUR 10.00 EARLIER_RELEASE [DECIDE]");
        assertThat(asked(after(inherited, inquiry(PaymentStep.Outcome.WON)))).containsExactly("-return-1-1 EUR 10.00");
        assertThat(asked(after(inherited, decision("return-1", TEN)))).containsExactly("-return-1-1 EUR 10.00");
    }

    @Test
    void a_refund_by_amount_that_a_dispute_overtook_is_listed_until_an_operator_decides() {
        String key = "-" + new UUID(0, 1);
        var withdrawn = after(
                aCapturedPayment(),
                new RefundAsked(ORDER, new UUID(0, 1), TEN),
                dispute(null),
                shown(key, TEN, RefundStatus.WITHDRAWN));
        assertThat(owed(withdrawn)).containsExactly(key + " EUR 10.00 REFUND_WITHDRAWN []");

        var won = after(withdrawn, dispute(PaymentStep.Outcome.WON));

        assertThat(owed(won)).containsExactly(key + " EUR 10.00 REFUND_WITHDRAWN [DECIDE]");
        assertThat(((Captured) won).unassigned()).isEqualTo(TEN);
        assertThat(asked(after(won, decision(PREFIX + key, TEN)))).containsExactly("-decided-2 EUR 10.00");
        var closed = (Captured) after(won, decision(PREFIX + key, ZERO));
        assertThat(Owed.needsOperator(closed)).isFalse();
        assertThat(closed.unassigned()).as("it may have been paid by hand").isEqualTo(TEN);
    }

    @Test
    void a_lost_return_that_is_entered_again_without_a_refund_owns_its_earlier_one() {
        var restored = (Captured) after(aCapturedPayment(), shown("-return-1-1", TEN, RefundStatus.SUCCEEDED));
        var entered = (Captured) after(restored, returned(1, ZERO, TEN));

        assertThat(restored.unassigned()).isEqualTo(TEN);
        assertThat(entered.unassigned()).isEqualTo(ZERO);
        assertThat(asked(entered)).isEmpty();
    }

    @Test
    void what_replaces_the_failed_refund_of_a_return_is_not_unassigned() {
        var failed = after(aCapturedPayment(), FIRST, shown("-return-1-1", TEN, RefundStatus.FAILED));

        for (PaymentInput remedy :
                List.of(new RetryAsked(ORDER), new RepaymentRecorded(ORDER), inDashboard("re_1", TEN))) {
            var payment = (Captured) after(failed, remedy);
            assertThat(payment.unassigned()).isEqualTo(ZERO);
            assertThat(owed(payment)).isEmpty();
        }
    }

    @Test
    void an_older_refund_in_the_dashboard_stays_unassigned_whatever_becomes_of_a_failed_one() {
        var failed = after(
                aCapturedPayment(),
                FIRST,
                shown("-return-1-1", TEN, RefundStatus.SUCCEEDED),
                inDashboard("re_1", TEN),
                shown("-return-1-1", TEN, RefundStatus.FAILED));
        var retried = after(failed, new RetryAsked(ORDER, seeing(failed)));

        assertThat(List.of(
                        after(failed, decision(PREFIX + "-return-1-1", ZERO)),
                        after(failed, decision(PREFIX + "-return-1-1", TEN)),
                        retried,
                        after(retried, shown("-retry-3", TEN, RefundStatus.CANCELLED))))
                .map(it -> it.captured().unassigned())
                .containsOnly(TEN);
    }

    @Test
    void a_failed_refund_is_owed_again_if_the_money_that_made_up_for_it_comes_back() {
        var failed = after(aCapturedPayment(), FIRST, shown("-return-1-1", TEN, RefundStatus.FAILED));
        var cancelled = new RefundAnswered(ORDER, Returns.of(new Refund("re_1", TEN, RefundStatus.CANCELLED, "re_1")));

        for (Payment payment : List.of(
                after(failed, inDashboard("re_1", TEN), cancelled),
                after(failed, dispute(PaymentStep.Outcome.LOST), dispute(PaymentStep.Outcome.WON)))) {
            assertThat(owed(payment)).containsExactly("-return-1-1 EUR 10.00 REFUND_FAILED [DECIDE]");
            var paid = after(payment, decision(PREFIX + "-return-1-1", TEN));
            assertThat(paid.captured().left()).isEqualTo(TOTAL.minus(TEN));
            assertThat(owed(paid)).isEmpty();
        }
    }

    @Test
    void a_repayment_records_what_is_owed_and_needs_a_version_unless_that_is_one_whole_refund() {
        var failed = after(aCapturedPayment(), FIRST, shown("-return-1-1", TEN, RefundStatus.FAILED));
        var two = after(failed, shown("-by-amount", TEN, RefundStatus.FAILED));
        var less = after(failed, inDashboard("re_1", FORTY));
        var partlyRefunded = after(
                Fixtures.aPaymentBeingRefunded(),
                Fixtures.refund(RefundStatus.CANCELLED),
                new RefundAsked(ORDER, new UUID(0, 1), TEN));

        for (Payment payment : List.of(two, less, partlyRefunded)) {
            given(payment).when(new RepaymentRecorded(ORDER)).expectRejectedContaining("VERSION_REQUIRED: ");
        }
        assertThat(owed(after(two, new RepaymentRecorded(ORDER, seeing(two))))).isEmpty();
        assertThat(after(less, new RepaymentRecorded(ORDER, seeing(less)))
                        .captured()
                        .returns()
                        .refunds(RefundStatus.REPAID))
                .map(Refund::amount)
                .containsExactly(Money.parse("EUR 2.50"));
    }

    @Test
    void two_equal_failures_need_a_version_for_their_repayment_even_if_only_one_is_still_owed() {
        var one = after(
                aCapturedPayment(),
                shown("-first", TEN, RefundStatus.FAILED),
                shown("-second", TEN, RefundStatus.FAILED),
                inDashboard("re_1", TEN));

        given(one).when(new RepaymentRecorded(ORDER)).expectRejectedContaining("VERSION_REQUIRED: ");
    }

    @Test
    void the_key_of_a_retry_that_found_nothing_to_do_does_not_retry_a_later_failure() {
        var retry = new RetryAsked(ORDER, new Sender(null, "key", new UUID(0, 1), ExpectedVersion.NONE));

        var failed = after(aCapturedPayment(), FIRST, retry, shown("-return-1-1", TEN, RefundStatus.FAILED));

        given(failed).when(retry).expectIgnored();
    }

    @Test
    void after_a_repayment_the_refund_of_a_cancellation_does_not_follow_one_in_the_dashboard() {
        var repaid = after(
                aCapturedPayment(),
                FIRST,
                shown("-return-1-1", TEN, RefundStatus.FAILED),
                new RepaymentRecorded(ORDER));
        var inDashboard = Returns.of(new Refund("re_1", TEN, RefundStatus.SUCCEEDED, "re_1"));

        var decision = new PaymentDecider(Fixtures.TERMS).decide(repaid, CANCELLED, LATER);

        assertThat(((Decided<Payment, ProviderCall>) decision).effects())
                .singleElement()
                .matches(call -> ((ProviderCall.GiveBack) call).basis().isOutdatedBy(inDashboard));
    }

    @Test
    void of_a_withdrawn_call_that_arrives_again_and_the_next_attempt_only_the_first_to_arrive_is_paid() {
        RefundBasis first = basisOfLastCall(aCapturedPayment(), FIRST);
        RefundBasis second =
                basisOfLastCall(after(aCapturedPayment(), FIRST), shown("-return-1-1", TEN, RefundStatus.WITHDRAWN));

        assertThat(first.isOutdatedBy(paid("-return-1-2", TEN))).isTrue();
        assertThat(second.isOutdatedBy(paid("-return-1-1", TEN))).isTrue();
        assertThat(second.isOutdatedBy(paid("-return-11-1", TEN))).isFalse();
    }

    @Test
    void the_rest_of_a_return_is_paid_beside_its_first_part() {
        var partlyPaid =
                after(aCapturedPayment(), shown("-by-amount", FORTY, RefundStatus.PENDING), returned(1, TEN, FORTY));

        RefundBasis rest = basisOfLastCall(partlyPaid, shown("-by-amount", FORTY, RefundStatus.CANCELLED));

        assertThat(rest.isOutdatedBy(paid("-return-1-1", Money.parse("EUR 2.50"))))
                .isFalse();
    }

    private static RefundBasis basisOfLastCall(Payment payment, PaymentInput input) {
        var decided = (Decided<Payment, ProviderCall>) new PaymentDecider(Fixtures.TERMS).decide(payment, input, LATER);
        return ((ProviderCall.GiveBack) decided.effects().getLast()).basis();
    }

    private static Returns paid(String key, Money amount) {
        return Returns.of(new Refund(PREFIX + key, amount, RefundStatus.SUCCEEDED, "re" + key));
    }

    @Test
    void unassigned_money_that_lapses_does_not_hide_a_chargeback_from_a_waiting_return() {
        var payment = after(
                aCapturedPayment(),
                shown("-by-amount", TEN, RefundStatus.FAILED),
                returned(1, TEN, TEN),
                lost(TEN),
                decision(PREFIX + "-by-amount", ZERO));

        assertThat(owed(payment)).containsExactly("return-1 EUR 10.00 UNASSIGNED_MONEY [DECIDE]");
    }

    @Test
    void the_retry_of_a_refund_by_amount_does_not_count_for_a_return_that_was_closed() {
        var payment = after(
                aCapturedPayment(),
                FIRST,
                shown("-return-1-1", TEN, RefundStatus.FAILED),
                shown("-by-amount", TEN, RefundStatus.FAILED),
                decision(PREFIX + "-return-1-1", ZERO),
                decision(PREFIX + "-by-amount", TEN));

        assertThat(payment.captured().unassigned()).isEqualTo(TEN);
    }

    private static Sender seeing(Payment payment) {
        return Fixtures.operator(null, ExpectedVersion.of(((Captured) payment).version()));
    }

    @Test
    void a_failed_refund_that_other_money_may_have_paid_is_retried_only_with_a_version() {
        var bothAtOnce = new RefundAnswered(
                ORDER,
                new Returns(
                        List.of(
                                new Refund(PREFIX + "-return-1-1", TEN, RefundStatus.FAILED, "re_0"),
                                new Refund("re_1", TEN, RefundStatus.SUCCEEDED, "re_1")),
                        List.of()));
        var inParts = after(
                aCapturedPayment(),
                FIRST,
                shown("-return-1-1", TEN, RefundStatus.FAILED),
                inDashboard("re_1", Money.parse("EUR 6")));

        for (Payment payment : List.of(after(aCapturedPayment(), FIRST, bothAtOnce), inParts)) {
            given(payment).when(new RetryAsked(ORDER)).expectRejectedContaining("VERSION_REQUIRED: ");
            assertThat(asked(after(payment, new RetryAsked(ORDER, seeing(payment)))))
                    .containsExactly("-retry-3 EUR 10.00");
            assertThat(asked(after(payment, decision(PREFIX + "-return-1-1", Money.parse("EUR 4")))))
                    .containsExactly("-retry-3 EUR 4.00");
            assertThat(Owed.needsOperator(after(payment, decision(PREFIX + "-return-1-1", ZERO))))
                    .isFalse();
        }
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

        assertThat(owed(failed))
                .containsExactly(
                        "-return-1-1 EUR 10.00 REFUND_FAILED [RETRY, REPAID, DECIDE]",
                        "return-2 EUR 10.00 EARLIER_REFUND []");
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
    void a_refund_that_was_cancelled_at_the_provider_is_sent_again_only_by_an_operator() {
        var cancelled = after(aCapturedPayment(), FIRST, shown("-return-1-1", TEN, RefundStatus.CANCELLED));

        assertThat(asked(cancelled)).isEmpty();
        assertThat(owed(cancelled)).containsExactly("-return-1-1 EUR 10.00 REFUND_CANCELLED [DECIDE]");
        var paid = after(cancelled, decision(PREFIX + "-return-1-1", TEN));
        assertThat(asked(paid)).containsExactly("-return-1-2 EUR 10.00");
        assertThat(owed(paid)).isEmpty();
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
        assertThat(asked(after(payment, new RefundAsked(ORDER, new UUID(0, 1), TEN))))
                .hasSize(61);
    }

    @Test
    void at_the_limit_of_refunds_by_amount_a_return_and_a_refund_of_the_rest_still_work() {
        Money cent = Money.parse("EUR 0.01");
        Payment payment = aCapturedPayment();
        for (int i = 0; i < 50; i++) {
            payment = after(payment, new RefundAsked(ORDER, new UUID(0, i), cent));
        }

        given(payment)
                .when(new RefundAsked(ORDER, new UUID(1, 0), cent))
                .expectRejectedContaining("Enter a return, refund all that remains");
        assertThat(asked(after(payment, returned(1, TEN, cent.multipliedBy(50)))))
                .endsWith("-return-1-1 EUR 10.00");
        assertThat(((Captured) after(payment, new RefundAsked(ORDER, new UUID(1, 0), null))).left())
                .isEqualTo(ZERO);
    }

    @Test
    void after_a_restore_a_return_gets_only_what_the_provider_has_not_refunded_under_its_number() {
        var adopted = after(aCapturedPayment(), shown("-return-1-2", TEN, RefundStatus.SUCCEEDED));

        assertThat(asked(after(adopted, FIRST))).isEmpty();
        assertThat(asked(after(adopted, returned(1, FORTY)))).containsExactly("-return-1-3 EUR 30.00");
    }
}
