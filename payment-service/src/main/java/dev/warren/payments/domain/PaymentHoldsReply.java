package dev.warren.payments.domain;

import dev.warren.events.PaymentHolds;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Reports to order-service what stands in the way of shipping or returning the units of orders. */
public final class PaymentHoldsReply {

    private PaymentHoldsReply() {}

    /** @param mode the provider's current mode, if it has one */
    public static PaymentHolds.Found of(List<? extends Payment> payments, @Nullable Mode mode) {
        var refunded = new ArrayList<UUID>();
        var disputed = new ArrayList<UUID>();
        var unassigned = new ArrayList<PaymentHolds.Unassigned>();
        var otherMode = new ArrayList<UUID>();
        for (Payment each : payments) {
            Captured payment = each.captured();
            if (payment == null) {
                continue;
            }
            UUID order = payment.orderId().value();
            Returns returns = payment.returns();
            if (returns.hasOpenDispute()) {
                disputed.add(order);
            } else if (!kept(payment).isPositive()) {
                (returns.chargedBack(payment.bill().amount()).isPositive() ? disputed : refunded).add(order);
            }
            Money withoutUnits = payment.unassigned();
            if (withoutUnits.isPositive()) {
                unassigned.add(new PaymentHolds.Unassigned(order, withoutUnits));
            }
            if (mode != null && payment.bill().mode() != null && payment.bill().mode() != mode) {
                otherMode.add(order);
            }
        }
        return new PaymentHolds.Found(refunded, disputed, unassigned, otherMode);
    }

    /** The shop does not keep the money of a failed refund, because it still owes it. */
    private static Money kept(Captured payment) {
        return payment.left()
                .minus(payment.returns().refunds(RefundStatus.FAILED).stream()
                        .map(Refund::amount)
                        .toList());
    }
}
