package dev.warren.payments.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.PaymentStep;
import dev.warren.payments.domain.Attempt;
import dev.warren.payments.domain.Bill;
import dev.warren.payments.domain.Owed;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.Payment.Billed;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.provider.DeclineReason;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.Returns;
import io.micronaut.core.annotation.Introspected;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The payment for an order.
 *
 * @param reason why the payment was declined ({@code DECLINED_BY_PROVIDER}, {@code ORDER_CANCELLED}, or
 *     {@code ABANDONED} if the customer did not complete a step such as 3-D Secure) or needs an operator
 *     ({@code REFUND_REFUSED}, {@code CAPTURE_UNKNOWN}, {@code REFUND_UNKNOWN}, {@code EARLIER_PAYMENT_RETURNED},
 *     {@code EARLIER_PAYMENT_MISMATCH}); otherwise null
 * @param providerReference the provider's id for the refund of a cancelled order, or else for the capture; null if
 *     there is neither
 * @param updatedAt when the status of the payment, or of one of its refunds or disputes, last changed
 * @param action what the customer has to do while the payment is {@code AWAITING_CUSTOMER}; otherwise null
 * @param actionUrl the URL at which the customer authenticates the payment, if the action has one. It is returned only
 *     to that customer and to operators, and only when this single payment is requested; otherwise null
 * @param until when the wait for the customer or the bank times out; null if the payment is waiting for neither
 * @param captureReference the provider's id for the payment itself, even after a refund; null if there is none
 * @param declineReason why the last payment method failed, while the payment is {@code AWAITING_CUSTOMER}; otherwise null
 * @param actionType the provider's name for the authentication, such as {@code use_stripe_sdk}; returned like
 *     {@code actionUrl}
 * @param clientSecret the secret with which Stripe.js performs the authentication; returned like {@code actionUrl}
 * @param capturedAt when the shop learned that the customer had paid; omitted if the payment was never captured
 * @param version rises with each change of the payment. Send it as {@code expectedVersion} with a command
 * @param remaining what can still be refunded
 * @param unassigned what has gone back without naming units: by amount, at the provider, or through a lost dispute. It
 *     includes such refunds that are still owed
 * @param owed what the shop owes the customer and is not on its way
 * @param mode the provider's mode when the payment was captured; null before that, or if it was not recorded
 */
@Introspected
public record PaymentSummary(
        UUID id,
        UUID orderId,
        UUID userId,
        Money amount,
        PaymentStatus status,
        @Nullable String reason,
        @Nullable String providerReference,
        Instant requestedAt,
        Instant updatedAt,
        PaymentStep.@Nullable Action action,
        @Nullable String actionUrl,
        @Nullable Instant until,
        List<RefundView> refunds,
        List<Dispute> disputes,
        @Nullable String captureReference,
        @Nullable DeclineReason declineReason,
        @Nullable String actionType,
        @Nullable String clientSecret,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant capturedAt,
        long version,
        Money remaining,
        Money unassigned,
        List<Owed> owed,
        @Nullable Mode mode) {

    /** Returns a summary without {@code capturedAt}, which only the database knows. */
    public static PaymentSummary of(Payment payment) {
        return of(payment, null);
    }

    public static PaymentSummary of(Payment payment, @Nullable Instant capturedAt) {
        Bill bill = ((Billed) payment).bill();
        Attempt attempt = payment instanceof Capturing it ? it.attempt() : Attempt.first(bill);
        Captured captured = payment.captured();
        Returns returns = captured == null ? Returns.NONE : captured.returns();
        Map<String, String> authors = captured == null ? Map.of() : captured.authors();
        Money zero = Money.zero(bill.amount().getCurrencyUnit());
        String refund = PaymentRows.refundReference(payment);
        return new PaymentSummary(
                bill.paymentId().value(),
                bill.orderId().value(),
                bill.userId().value(),
                bill.amount(),
                PaymentStatus.of(payment),
                payment instanceof Payment.Declined it && it.isAbandoned() ? "ABANDONED" : PaymentRows.reason(payment),
                refund == null ? PaymentRows.captureReference(payment) : refund,
                bill.requestedAt(),
                payment.since(),
                attempt.stage().action(),
                null,
                attempt.until(),
                returns.refunds().stream().map(it -> RefundView.of(it, authors)).toList(),
                returns.disputes(),
                PaymentRows.captureReference(payment),
                attempt.declineReason(),
                null,
                null,
                capturedAt,
                bill.version(),
                captured == null ? zero : captured.remaining(),
                captured == null ? zero : captured.unassigned(),
                Owed.of(payment),
                bill.mode());
    }

    public PaymentSummary with(NextAction next) {
        return new PaymentSummary(
                id,
                orderId,
                userId,
                amount,
                status,
                reason,
                providerReference,
                requestedAt,
                updatedAt,
                action,
                next.url(),
                until,
                refunds,
                disputes,
                captureReference,
                declineReason,
                next.type(),
                next.clientSecret(),
                capturedAt,
                version,
                remaining,
                unassigned,
                owed,
                mode);
    }

    public PaymentSummary withoutAuthors() {
        var anonymous =
                refunds.stream().map(it -> RefundView.of(it.refund(), Map.of())).toList();
        return new PaymentSummary(
                id,
                orderId,
                userId,
                amount,
                status,
                reason,
                providerReference,
                requestedAt,
                updatedAt,
                action,
                actionUrl,
                until,
                anonymous,
                disputes,
                captureReference,
                declineReason,
                actionType,
                clientSecret,
                capturedAt,
                version,
                remaining,
                unassigned,
                owed,
                mode);
    }

    public Returns returns() {
        return new Returns(refunds.stream().map(RefundView::refund).toList(), disputes);
    }

    /** Returns the entity tag. Its suffix covers what changes or differs by caller within one version. */
    public String tag() {
        var changing = Arrays.asList(
                reason,
                providerReference,
                updatedAt,
                action,
                actionUrl,
                until,
                refunds,
                disputes,
                declineReason,
                actionType,
                capturedAt);
        return version + "-" + UUID.nameUUIDFromBytes(changing.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the customer's secrets, because frameworks log response objects. */
    @Override
    public String toString() {
        return "PaymentSummary[id=%s, status=%s]".formatted(id, status);
    }
}
