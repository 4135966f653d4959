package dev.warren.payments.domain;

import static dev.warren.payments.Fixtures.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.PaymentStep;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.PublishedEvent;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.PaymentInput.CaptureUnknown;
import dev.warren.payments.domain.PaymentInput.MethodChosen;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RefundUnknown;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.PaymentInput.Signalled;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.simulation.Story;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The payment table, cell by cell. */
class PaymentTableTest {

    @ParameterizedTest(name = "{0} + {1} = {2}")
    @CsvSource(delimiter = '|', textBlock = """
            none                    | requested        | CAPTURING, calls Capture
            none                    | cancelled        | TOMBSTONE
            none                    | captured         | impossible
            none                    | declined         | impossible
            none                    | capture unknown  | impossible
            none                    | refunded         | impossible
            none                    | refused          | impossible
            none                    | refund unknown   | impossible
            none                    | deadline         | ignore
            none                    | retry            | impossible
            tombstone               | requested        | DECLINED, says PaymentDeclined 1
            tombstone               | cancelled        | ignore
            tombstone               | captured         | impossible
            tombstone               | declined         | impossible
            tombstone               | capture unknown  | impossible
            tombstone               | refunded         | impossible
            tombstone               | refused          | impossible
            tombstone               | refund unknown   | impossible
            tombstone               | deadline         | ignore
            tombstone               | retry            | impossible
            capturing               | requested        | ignore
            capturing               | cancelled        | CAPTURING
            capturing               | captured         | CAPTURED, says PaymentCaptured 1
            capturing               | declined         | DECLINED, says PaymentDeclined 1
            capturing               | capture unknown  | CAPTURING
            capturing               | refunded         | impossible
            capturing               | refused          | impossible
            capturing               | refund unknown   | impossible
            capturing               | deadline         | CAPTURING, calls Capture
            capturing               | retry            | ignore
            capturing cancelled     | requested        | ignore
            capturing cancelled     | cancelled        | CAPTURING
            capturing cancelled     | captured         | REFUNDING, says PaymentCaptured 1, calls GiveBack
            capturing cancelled     | declined         | DECLINED, says PaymentDeclined 1
            capturing cancelled     | capture unknown  | CAPTURING
            capturing cancelled     | refunded         | impossible
            capturing cancelled     | refused          | impossible
            capturing cancelled     | refund unknown   | impossible
            capturing cancelled     | deadline         | CAPTURING, calls Capture
            capturing cancelled     | retry            | ignore
            captured                | requested        | CAPTURED, says PaymentCaptured 1
            captured                | cancelled        | REFUNDING, calls GiveBack
            captured                | captured         | ignore
            captured                | declined         | impossible
            captured                | capture unknown  | ignore
            captured                | refunded         | REFUNDED
            captured                | refused          | REFUND_FAILED, says RefundFailed 2
            captured                | refund unknown   | ignore
            captured                | deadline         | ignore
            captured                | retry            | impossible
            refunding               | requested        | ignore
            refunding               | cancelled        | ignore
            refunding               | captured         | ignore
            refunding               | declined         | impossible
            refunding               | capture unknown  | ignore
            refunding               | refunded         | REFUNDED, says PaymentRefunded 2
            refunding               | refused          | REFUND_FAILED, says RefundFailed 2
            refunding               | refund unknown   | REFUNDING
            refunding               | deadline         | REFUNDING, calls GiveBack
            refunding               | retry            | ignore
            refunded                | requested        | REFUNDED, says PaymentRefunded 2
            refunded                | cancelled        | ignore
            refunded                | captured         | ignore
            refunded                | declined         | impossible
            refunded                | capture unknown  | ignore
            refunded                | refunded         | REFUNDED
            refunded                | refused          | REFUND_FAILED, says RefundFailed 3
            refunded                | refund unknown   | ignore
            refunded                | deadline         | ignore
            refunded                | retry            | impossible
            declined                | requested        | DECLINED, says PaymentDeclined 1
            declined                | cancelled        | ignore
            declined                | captured         | ignore
            declined                | declined         | ignore
            declined                | capture unknown  | ignore
            declined                | refunded         | ignore
            declined                | refused          | ignore
            declined                | refund unknown   | ignore
            declined                | deadline         | ignore
            declined                | retry            | impossible
            refund failed           | requested        | ignore
            refund failed           | cancelled        | ignore
            refund failed           | captured         | ignore
            refund failed           | declined         | impossible
            refund failed           | capture unknown  | ignore
            refund failed           | refunded         | REFUND_FAILED
            refund failed           | refused          | REFUND_FAILED
            refund failed           | refund unknown   | ignore
            refund failed           | deadline         | ignore
            refund failed           | retry            | REFUNDING, calls GiveBack
            capture unresolved      | requested        | ignore
            capture unresolved      | cancelled        | UNRESOLVED
            capture unresolved      | captured         | CAPTURED, says PaymentCaptured 1
            capture unresolved      | declined         | DECLINED, says PaymentDeclined 1
            capture unresolved      | capture unknown  | ignore
            capture unresolved      | refunded         | impossible
            capture unresolved      | refused          | impossible
            capture unresolved      | refund unknown   | ignore
            capture unresolved      | deadline         | ignore
            capture unresolved      | retry            | CAPTURING, calls Capture
            refund unresolved       | requested        | ignore
            refund unresolved       | cancelled        | UNRESOLVED
            refund unresolved       | captured         | ignore
            refund unresolved       | declined         | impossible
            refund unresolved       | capture unknown  | ignore
            refund unresolved       | refunded         | REFUNDED, says PaymentRefunded 2
            refund unresolved       | refused          | REFUND_FAILED, says RefundFailed 2
            refund unresolved       | refund unknown   | ignore
            refund unresolved       | deadline         | ignore
            refund unresolved       | retry            | REFUNDING, calls GiveBack
            capturing               | opened           | CAPTURING, calls Capture
            capturing               | signal           | CAPTURING
            capturing               | other method     | impossible
            capturing               | refund wish      | impossible
            capturing cancelled     | opened           | CAPTURING, calls Cancel
            authenticating          | opened           | ignore
            authenticating          | signal           | AWAITING_CUSTOMER, calls Capture
            authenticating          | deadline         | AWAITING_CUSTOMER, calls Capture
            authenticating          | cancelled        | AWAITING_CUSTOMER, calls Cancel
            authenticating          | captured         | CAPTURED, says PaymentCaptured 2
            authenticating          | declined         | DECLINED, says PaymentDeclined 2
            authenticating          | needs method     | AWAITING_CUSTOMER, says ActionRequired 2
            authenticating          | with the bank    | SETTLING, says PaymentSettling 2
            authenticating          | other method     | CAPTURING, calls Capture
            settling                | other method     | impossible
            choosing                | signal           | AWAITING_CUSTOMER
            choosing                | with the bank    | AWAITING_CUSTOMER
            choosing                | other method     | CAPTURING, calls Capture
            choosing                | cancelled        | AWAITING_CUSTOMER, calls Cancel
            settling                | with the bank    | SETTLING
            settling                | needs method     | AWAITING_CUSTOMER, says ActionRequired 2
            settling                | cancelled        | SETTLING, calls Cancel
            captured                | signal           | CAPTURED, calls Look
            captured                | refund wish      | REFUNDING, calls GiveBack
            captured                | disputed         | DISPUTED, says PaymentDisputed 2
            refunding               | pending          | REFUND_PENDING
            refunded                | pending          | REFUNDED
            refunded                | refund wish      | impossible
            refund failed           | refund wish      | impossible
            disputed                | refund wish      | impossible
            disputed                | cancelled        | DISPUTED
            disputed                | deadline         | DISPUTED, calls Look
            disputed                | won              | CAPTURED, says DisputeClosed 3
            disputed                | lost             | REFUNDED, says DisputeClosed 3
            disputed cancelled      | won              | REFUNDING, says DisputeClosed 3, calls GiveBack
            disputed cancelled      | lost             | REFUNDED, says DisputeClosed 3
            none                    | returned         | impossible
            none                    | returned, free   | ignore
            tombstone               | returned         | impossible
            capturing               | returned         | impossible
            declined                | returned         | impossible
            captured                | returned         | REFUNDING, calls GiveBack
            captured                | returned, free   | CAPTURED
            refunding               | returned         | REFUNDING
            refunded                | returned         | REFUNDED
            refund failed           | returned         | REFUND_FAILED
            disputed                | returned         | DISPUTED
            capture unresolved      | returned         | impossible
            refund unresolved       | returned         | UNRESOLVED
            """)
    void every_state_with_every_input(String state, String input, String outcome) {
        assertThat(outcome(Fixtures.given(state(state)).when(input(input)))).isEqualTo(outcome);
    }

    private static Payment state(String name) {
        return switch (name) {
            case "none" -> null;
            case "authenticating" -> Fixtures.aPaymentWaitingFor(Stage.AUTHENTICATION);
            case "choosing" -> Fixtures.aPaymentWaitingFor(Stage.ANOTHER_METHOD);
            case "settling" -> Fixtures.aPaymentWaitingFor(Stage.BANK);
            case "disputed" -> Fixtures.aDisputedPayment();
            case "disputed cancelled" -> Fixtures.after(Fixtures.aDisputedPayment(), Fixtures.CANCELLED);
            case "tombstone" -> Fixtures.anOrderCancelledBeforeItsPayment();
            case "capturing" -> Fixtures.aPaymentBeingCaptured();
            case "capturing cancelled" -> Fixtures.aPaymentBeingCapturedForACancelledOrder();
            case "captured" -> Fixtures.aCapturedPayment();
            case "refunding" -> Fixtures.aPaymentBeingRefunded();
            case "refunded" -> Fixtures.aRefundedPayment();
            case "declined" -> Fixtures.aDeclinedPayment();
            case "refund failed" -> Fixtures.aPaymentThatCouldNotBeRefunded();
            case "capture unresolved" -> Fixtures.aCaptureThatNobodyAnswered();
            case "refund unresolved" -> Fixtures.aRefundThatNobodyAnswered();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static PaymentInput input(String name) {
        return switch (name) {
            case "requested" -> Fixtures.REQUESTED;
            case "cancelled" -> Fixtures.CANCELLED;
            case "returned" -> Fixtures.returned(1, Money.parse("EUR 12.50"));
            case "returned, free" -> Fixtures.returned(1, Money.parse("EUR 0"));
            case "captured" -> Fixtures.capture(new CaptureAnswer.Taken("capture-reference"));
            case "declined" -> Fixtures.capture(new CaptureAnswer.Refused());
            case "capture unknown" -> new CaptureUnknown(ORDER);
            case "refunded" -> Fixtures.refund(RefundStatus.SUCCEEDED);
            case "refused" -> Fixtures.refund(RefundStatus.FAILED);
            case "pending" -> Fixtures.refund(RefundStatus.PENDING);
            case "opened" -> Fixtures.capture(new CaptureAnswer.Opened("another"));
            case "needs method" -> Fixtures.capture(new CaptureAnswer.Waiting(Stage.ANOTHER_METHOD));
            case "with the bank" -> Fixtures.capture(new CaptureAnswer.Waiting(Stage.BANK));
            case "signal" -> new Signalled(ORDER, true);
            case "other method" -> new MethodChosen(ORDER, "pm_other");
            case "refund wish" -> new RefundAsked(ORDER, ORDER.value(), null);
            case "disputed" -> Fixtures.dispute(null);
            case "won" -> Fixtures.dispute(PaymentStep.Outcome.WON);
            case "lost" -> Fixtures.dispute(PaymentStep.Outcome.LOST);
            case "refund unknown" -> new RefundUnknown(ORDER);
            case "deadline" -> Fixtures.DEADLINE;
            case "retry" -> new RetryAsked(ORDER);
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Describes the last decision in the notation of the table. */
    static String outcome(Story<Payment, PaymentInput, ProviderCall> story) {
        return switch (story.decision()) {
            case Ignored<Payment, ProviderCall> it -> "ignore";
            case Contradiction<Payment, ProviderCall> it -> "impossible";
            case Decided<Payment, ProviderCall> it ->
                PaymentStatus.of(it.state()) + said(it.published()) + asked(it.effects());
        };
    }

    private static String said(List<PublishedEvent> said) {
        return said.isEmpty()
                ? ""
                : ", says " + said.getFirst().event().getClass().getSimpleName() + " "
                        + said.getFirst().sequence();
    }

    private static String asked(List<ProviderCall> asked) {
        return asked.isEmpty() ? "" : ", calls " + asked.getFirst().getClass().getSimpleName();
    }
}
