package dev.warren.payments.domain;

import dev.warren.events.PaymentStep;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the events about refunds and disputes from two states of a payment. */
final class RefundEvents {

    private RefundEvents() {}

    static List<PaymentStep> between(Captured before, Captured after) {
        Bill bill = after.bill();
        boolean isChargedBack = after.receipt().chargedBack() != null
                || after.returns().chargedBack(bill.amount()).isPositive();
        var refunds = after.returns().refunds().stream()
                .filter(it -> !before.returns().refunds().contains(it))
                .map(it -> event(bill, it, isChargedBack));
        var disputes = after.returns().disputes().stream()
                .filter(it -> before.returns().disputes().stream().noneMatch(it::isPublishedAs))
                .map(it -> event(bill, it));
        return Stream.concat(refunds, disputes).filter(Objects::nonNull).toList();
    }

    private static @Nullable PaymentStep event(Bill bill, Refund it, boolean isChargedBack) {
        return switch (it.status()) {
            // The first refund of a cancellation is published as PaymentRefunded, which a chargeback rules out.
            case SUCCEEDED ->
                it.key().equals(bill.refundKey()) && !isChargedBack
                        ? null
                        : new PaymentStep.RefundSucceeded(
                                bill.paymentId(),
                                bill.orderId(),
                                bill.userId(),
                                it.amount(),
                                Objects.requireNonNull(it.reference()));
            case FAILED ->
                new PaymentStep.RefundFailed(
                        bill.paymentId(), bill.orderId(), bill.userId(), it.amount(), it.reference());
            case CANCELLED ->
                new PaymentStep.RefundCancelled(
                        bill.paymentId(),
                        bill.orderId(),
                        bill.userId(),
                        it.amount(),
                        Objects.requireNonNull(it.reference()));
            case ASKED, PENDING, WITHDRAWN, REPLACED, REPAID -> null;
        };
    }

    private static PaymentStep event(Bill bill, Dispute it) {
        return it.outcome() == null
                ? new PaymentStep.PaymentDisputed(
                        bill.paymentId(), bill.orderId(), bill.userId(), it.amount(), it.until())
                : new PaymentStep.DisputeClosed(
                        bill.paymentId(), bill.orderId(), bill.userId(), it.amount(), it.outcome());
    }
}
