package dev.warren.payments.domain;

import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Declined;
import dev.warren.payments.domain.Payment.Tombstone;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.provider.Refund.RefundStatus;

/** The status of a payment. */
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
