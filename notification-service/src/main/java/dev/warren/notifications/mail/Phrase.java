package dev.warren.notifications.mail;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.CancellationReason;
import dev.warren.notifications.domain.Details.Shipment;
import dev.warren.notifications.domain.Notice;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A part of an email that depends on the order. Each has a template. */
enum Phrase {
    PAID,
    FREE,
    UNKNOWN_USER,
    INSUFFICIENT_CREDIT,
    CURRENCY_MISMATCH,
    CREDIT_TIMEOUT,
    PAYMENT_TIMEOUT,
    PAYMENT_DECLINED,
    BY_CUSTOMER,
    BY_STAFF,
    REFUSED,
    REFUSED_TIMEOUT,
    REFUND,
    NOT_CHARGED,
    SHIPPED,
    SHIPMENT_CORRECTED,
    SHIPPING,
    FEE,
    TAX,
    DISCOUNT;

    String file() {
        return "phrase-" + name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt";
    }

    /** Returns the name of the optional file for one refusal code. */
    static String refusalFile(String code) {
        return "phrase-refused-" + code + ".txt";
    }

    /** Returns the most specific file for an order that was not approved, or null for any other order. */
    static @Nullable String refusalFile(Notice notice) {
        if (notice.refusalCode() instanceof String code) {
            return refusalFile(code);
        }
        if (notice.reason() == CancellationReason.APPROVAL_TIMEOUT) {
            return REFUSED_TIMEOUT.file();
        }
        return notice.reason() == CancellationReason.APPROVAL_REFUSED ? REFUSED.file() : null;
    }

    static boolean isRefusalFile(String name) {
        return name.matches("phrase-refused(-" + ApprovalEvent.NAME + ")?\\.txt");
    }

    static Phrase payment(Notice notice) {
        return notice.total().isZero() ? FREE : PAID;
    }

    static Phrase shipment(Shipment shipment) {
        return shipment.corrected() ? SHIPMENT_CORRECTED : SHIPPED;
    }

    /** Returns null for an unknown reason, about which the email then says nothing, in any language. */
    static @Nullable Phrase reason(CancellationReason reason, boolean byStaff) {
        return switch (reason) {
            case UNKNOWN_USER -> UNKNOWN_USER;
            case INSUFFICIENT_CREDIT -> INSUFFICIENT_CREDIT;
            case CURRENCY_MISMATCH -> CURRENCY_MISMATCH;
            case CREDIT_TIMEOUT -> CREDIT_TIMEOUT;
            case PAYMENT_TIMEOUT, PAYMENT_ABANDONED -> PAYMENT_TIMEOUT;
            case PAYMENT_DECLINED -> PAYMENT_DECLINED;
            // Events of format 13 or earlier give this reason for staff too.
            case BY_CUSTOMER -> byStaff ? BY_STAFF : BY_CUSTOMER;
            // An approval's reason is asked for only if the shop's folder has no phrase for a refusal.
            case BY_STAFF, APPROVAL_REFUSED, APPROVAL_TIMEOUT -> BY_STAFF;
            case UNRECOGNIZED -> null;
        };
    }

    /** The cancellation event does not state whether a payment was captured, or was refunded before. */
    static Phrase refund(CancellationReason reason, boolean isFree) {
        return switch (reason) {
            case UNKNOWN_USER, INSUFFICIENT_CREDIT, CURRENCY_MISMATCH, PAYMENT_DECLINED, PAYMENT_ABANDONED ->
                NOT_CHARGED;
            // After a restore of its database, order-service can wait for the credit or approval of a paid order.
            case CREDIT_TIMEOUT,
                    APPROVAL_REFUSED,
                    APPROVAL_TIMEOUT,
                    PAYMENT_TIMEOUT,
                    BY_CUSTOMER,
                    BY_STAFF,
                    UNRECOGNIZED -> isFree ? NOT_CHARGED : REFUND;
        };
    }
}
