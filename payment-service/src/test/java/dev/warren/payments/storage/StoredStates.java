package dev.warren.payments.storage;

import static dev.warren.payments.Fixtures.LATER;
import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.START;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.events.PaymentRefusal;
import dev.warren.events.PaymentStep;
import dev.warren.messaging.Decision.Decided;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Answer;
import dev.warren.payments.domain.Asking;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.domain.Sender;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.DeclineReason;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.util.stream.Stream;
import org.joda.money.Money;

/** Payments in each state that storage must keep. It has no database, so any test can load it at any time. */
final class StoredStates {

    static final String EVERY_STATE = "dev.warren.payments.storage.StoredStates#everyState";

    private static final Sender OLGA = Fixtures.operator("key", ExpectedVersion.NONE);
    private static final Money ONE = Money.parse("EUR 1");
    static final Money TEN = Money.parse("EUR 10");

    private StoredStates() {}

    static PaymentInput shown(Refund refund) {
        return new PaymentInput.RefundAnswered(ORDER, Returns.of(refund));
    }

    static PaymentInput inDashboard(String reference) {
        return shown(new Refund(reference, TEN, RefundStatus.SUCCEEDED, reference));
    }

    static Payment overtakenReturn() {
        return Fixtures.after(Fixtures.aCapturedPayment(), inDashboard("re_1"), Fixtures.returned(1, TEN));
    }

    static Payment awaitingFunds() {
        return Fixtures.after(
                Fixtures.aCapturedPayment(),
                shown(new Refund("re_1", TEN, RefundStatus.PENDING, "re_1", "hash", true)));
    }

    static Payment capturedIn(Mode mode) {
        var decision = new PaymentDecider(Fixtures.TERMS, mode)
                .decide(Fixtures.aPaymentBeingCaptured(), Fixtures.capture(new CaptureAnswer.Taken("pi_1")), START);
        return ((Decided<Payment, ProviderCall>) decision).state();
    }

    static Stream<Payment> everyState() {
        return Stream.of(
                Fixtures.anOrderCancelledBeforeItsPayment(),
                Fixtures.aPaymentBeingCaptured(),
                Fixtures.aPaymentBeingCapturedForACancelledOrder(),
                Fixtures.aPaymentBeingCaptured().asking(new Asking(START, 7, LATER)),
                Fixtures.aCapturedPayment(),
                Fixtures.aPaymentWaitingFor(Stage.AUTHENTICATION),
                Fixtures.aPaymentWaitingFor(Stage.BANK),
                Fixtures.aDisputedPayment(),
                Fixtures.after(
                        Fixtures.aRefundedPayment(), Fixtures.refund(RefundStatus.FAILED), new RetryAsked(ORDER)),
                Fixtures.after(Fixtures.aRefundedPayment(), Fixtures.refund(RefundStatus.CANCELLED)),
                Fixtures.after(Fixtures.aPaymentThatCouldNotBeRefunded(), new PaymentInput.RepaymentRecorded(ORDER)),
                Fixtures.after(
                        null,
                        new PaymentInput.PaymentRequested(
                                ORDER,
                                Fixtures.USER,
                                Fixtures.TOTAL,
                                "ctoken_1",
                                "https://shop.example/paid",
                                "c".repeat(64),
                                "cart-1",
                                "de-DE"),
                        Fixtures.capture(new CaptureAnswer.Opened("pi_1")),
                        Fixtures.capture(new CaptureAnswer.Waiting(Stage.ANOTHER_METHOD, DeclineReason.EXPIRED_CARD))),
                Fixtures.after(
                        Fixtures.aPaymentWaitingFor(Stage.ANOTHER_METHOD),
                        new PaymentInput.MethodChosen(ORDER, "pm_Second"),
                        Fixtures.capture(new CaptureAnswer.Taken("capture-reference")),
                        Fixtures.returned(1, Money.parse("EUR 12.50"))),
                Fixtures.after(Fixtures.aDisputedPayment(), Fixtures.returned(2, Money.parse("EUR 0.01"))),
                Fixtures.after(Fixtures.aRefundThatNobodyAnswered(), Fixtures.returned(1, Fixtures.TOTAL)),
                Fixtures.aDeclinedPayment(),
                new Payment.Declined(
                        Fixtures.aBill(), "pi_1", PaymentRefusal.DECLINED_BY_PROVIDER, Answer.first(START), true),
                Fixtures.after(
                        Fixtures.aDisputedPayment(), Fixtures.CANCELLED, Fixtures.dispute(PaymentStep.Outcome.LOST)),
                Fixtures.after(Fixtures.aPaymentThatCouldNotBeRefunded(), new RetryAsked(ORDER, OLGA)),
                Fixtures.after(overtakenReturn(), new PaymentInput.DecisionMade(ORDER, "return-1", ONE, OLGA)),
                Fixtures.after(Fixtures.aDisputedPayment(), Fixtures.returned(1, TEN, null)),
                awaitingFunds(),
                capturedIn(Mode.LIVE),
                Fixtures.aPaymentBeingRefunded(),
                Fixtures.aRefundedPayment(),
                Fixtures.aPaymentThatCouldNotBeRefunded(),
                Fixtures.aCaptureThatNobodyAnswered(),
                new Payment.Unresolved(Fixtures.aPaymentBeingCaptured(), LATER, Hold.EARLIER_PAYMENT_RETURNED),
                new Payment.Unresolved(
                        (Payment.Active) Fixtures.aPaymentWaitingFor(Stage.AUTHENTICATION),
                        LATER,
                        Hold.EARLIER_PAYMENT_RETURNED),
                new Payment.Unresolved(
                        (Payment.Active) Fixtures.after(
                                Fixtures.aPaymentBeingCaptured(), Fixtures.capture(new CaptureAnswer.Opened("pi_1"))),
                        LATER,
                        Hold.EARLIER_PAYMENT_RETURNED),
                new Payment.Unresolved(Fixtures.aPaymentBeingCapturedForACancelledOrder(), LATER),
                Fixtures.aRefundThatNobodyAnswered());
    }
}
