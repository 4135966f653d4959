package dev.warren.payments.domain;

import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Declined;
import dev.warren.payments.domain.Payment.Tombstone;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.provider.Refund.RefundStatus;

/**
 * The status of a payment. It begins as CAPTURING, can wait for the customer (AWAITING_CUSTOMER) or a bank (SETTLING),
 * and becomes CAPTURED or DECLINED. It stays SETTLING until the bank responds, even if its order is cancelled. A
 * captured payment shows the first of these that applies: DISPUTED (also for an inquiry), REFUND_FAILED, REFUNDING (the
 * provider has not answered), REFUND_PENDING (the bank has not), and REFUNDED if nothing remains. An UNRESOLVED payment
 * needs an operator. TOMBSTONE marks an order that was cancelled before it requested a payment.
 */
public enum PaymentStatus {
    TOMBSTONE,
    CAPTURING,
    AWAITING_CUSTOMER,
    SETTLING,
    CAPTURED,
    DECLINED,
    REFUNDING,
    REFUND_PENDING,
    REFUNDED,
    REFUND_FAILED,
    DISPUTED,
    UNRESOLVED;

    public static PaymentStatus of(Payment payment) {
        return switch (payment) {
            case Tombstone it -> TOMBSTONE;
            case Capturing it ->
                switch (it.attempt().stage()) {
                    case PROVIDER -> CAPTURING;
                    case AUTHENTICATION, INSTRUCTIONS, ANOTHER_METHOD -> AWAITING_CUSTOMER;
                    case BANK -> SETTLING;
                };
            case Declined it -> DECLINED;
            case Captured it when it.returns().hasOpenDispute() -> DISPUTED;
            case Captured it when it.returns().has(RefundStatus.FAILED) -> REFUND_FAILED;
            case Captured it when it.returns().has(RefundStatus.ASKED) -> REFUNDING;
            case Captured it when it.returns().has(RefundStatus.PENDING) -> REFUND_PENDING;
            case Captured it -> it.left().isPositive() ? CAPTURED : REFUNDED;
            case Unresolved it -> UNRESOLVED;
        };
    }
}
