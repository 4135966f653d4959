package dev.warren.payments;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentRefusal;
import dev.warren.events.PaymentStep;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.UserId;
import dev.warren.messaging.Decision.Decided;
import dev.warren.payments.domain.Answer;
import dev.warren.payments.domain.Asking;
import dev.warren.payments.domain.Bill;
import dev.warren.payments.domain.Owed;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Declined;
import dev.warren.payments.domain.Payment.Tombstone;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.CaptureAnswered;
import dev.warren.payments.domain.PaymentInput.DeadlinePassed;
import dev.warren.payments.domain.PaymentInput.OrderCancelled;
import dev.warren.payments.domain.PaymentInput.PaymentRequested;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.domain.Sender;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import dev.warren.simulation.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** One order and what can have become of its payment. */
public final class Fixtures {

    public static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
    public static final Instant LATER = START.plusSeconds(60);
    public static final ProviderTerms TERMS = new ProviderTerms(
            Duration.ofSeconds(8),
            Duration.ofSeconds(4),
            Duration.ofMillis(200),
            Duration.ofSeconds(30),
            Duration.ofHours(23),
            Duration.ofMinutes(15),
            Duration.ofDays(21));

    public static final OrderId ORDER = OrderId.parse("019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071");
    public static final UserId USER = UserId.parse("019a0b1c-0000-7000-8000-000000000001");
    public static final Money TOTAL = Money.parse("EUR 42.50");
    public static final PaymentRequested REQUESTED = new PaymentRequested(ORDER, USER, TOTAL, "pm_card_visa");
    public static final OrderCancelled CANCELLED = new OrderCancelled(ORDER, USER, TOTAL);
    public static final DeadlinePassed DEADLINE = new DeadlinePassed(ORDER);
    public static final Instant KEYS_VALID_UNTIL = START.plus(TERMS.keysValidFor());

    private Fixtures() {}

    public static Bill aBill() {
        return aBill(ORDER);
    }

    public static Bill aBill(OrderId order) {
        return Bill.of(new PaymentRequested(order, USER, TOTAL, "pm_card_visa"), START);
    }

    public static Tombstone anOrderCancelledBeforeItsPayment() {
        return new Tombstone(ORDER, START);
    }

    public static Capturing aPaymentBeingCaptured() {
        return new Capturing(aBill(), false, Asking.first(START, TERMS));
    }

    public static Capturing aPaymentBeingCapturedForACancelledOrder() {
        return aPaymentBeingCaptured().cancelled();
    }

    public static Captured aCapturedPayment() {
        return new Captured(aBill(), "capture-reference", Answer.first(START));
    }

    public static Declined aDeclinedPayment() {
        return new Declined(aBill(), null, PaymentRefusal.DECLINED_BY_PROVIDER, Answer.first(START));
    }

    public static Captured aPaymentBeingRefunded() {
        return (Captured) after(aCapturedPayment(), CANCELLED);
    }

    public static Payment aRefundedPayment() {
        return after(aPaymentBeingRefunded(), refund(RefundStatus.SUCCEEDED));
    }

    public static Payment aPaymentThatCouldNotBeRefunded() {
        return after(aPaymentBeingRefunded(), refund(RefundStatus.FAILED));
    }

    public static Payment aPaymentWaitingFor(CaptureAnswer.Stage stage) {
        return after(
                aPaymentBeingCaptured(),
                capture(new CaptureAnswer.Opened("capture-reference")),
                capture(new CaptureAnswer.Waiting(stage)));
    }

    public static Payment aDisputedPayment() {
        return after(aCapturedPayment(), dispute(null));
    }

    /** A return of one unit of the line with its number, accepted while no unassigned money was known. */
    public static PaymentInput returned(int number, Money refund) {
        return returned(number, refund, TOTAL.multipliedBy(0));
    }

    /** @param unassigned null for the event of an earlier release */
    public static PaymentInput returned(int number, Money refund, @Nullable Money unassigned) {
        var items = List.of(new ReturnedUnits(number, "TEA", 1, true, refund));
        return new PaymentInput.ItemsReturned(ORDER, USER, TOTAL, number, refund, items, unassigned);
    }

    public static Sender operator(@Nullable String key, ExpectedVersion version) {
        return new Sender("olga", key, new UUID(0, 7), version);
    }

    /** Returns what the payment owes, each item as {@code ID AMOUNT CAUSE [ACTIONS]} without the key's prefix. */
    public static List<String> owed(Payment payment) {
        return Owed.of(payment).stream()
                .map(it -> "%s %s %s %s"
                        .formatted(it.id().replace("refund-" + ORDER, ""), it.amount(), it.cause(), it.actions()))
                .toList();
    }

    public static PaymentInput capture(CaptureAnswer answer) {
        return new CaptureAnswered(ORDER, 1, answer);
    }

    /** Of the cancellation. */
    public static PaymentInput refund(RefundStatus status) {
        return new RefundAnswered(ORDER, Returns.of(new Refund("refund-" + ORDER, TOTAL, status, "refund-reference")));
    }

    public static PaymentInput dispute(PaymentStep.Outcome outcome) {
        return new RefundAnswered(
                ORDER,
                new Returns(List.of(), List.of(new Dispute("dispute-reference", TOTAL, LATER, outcome, null, null))));
    }

    public static Payment after(Payment state, PaymentInput... inputs) {
        for (var input : inputs) {
            state = ((Decided<Payment, ProviderCall>) new PaymentDecider(TERMS).decide(state, input, START)).state();
        }
        return state;
    }

    public static Unresolved aCaptureThatNobodyAnswered() {
        return new Unresolved(aPaymentBeingCaptured(), KEYS_VALID_UNTIL);
    }

    public static Unresolved aRefundThatNobodyAnswered() {
        return new Unresolved(aPaymentBeingRefunded(), KEYS_VALID_UNTIL);
    }

    /** Starts a story at {@link #LATER}; {@code null} means that there is no payment. */
    public static Story<Payment, PaymentInput, ProviderCall> given(@Nullable Payment state) {
        return Story.of(new PaymentDecider(TERMS)).givenState(state).at(LATER);
    }
}
