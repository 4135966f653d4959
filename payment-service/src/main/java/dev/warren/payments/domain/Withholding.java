package dev.warren.payments.domain;

import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.util.List;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;

/** Calculates what the shop keeps of a cancelled order because it cancelled the cancellation's refund. */
final class Withholding {

    private Withholding() {}

    /** @param refunds oldest first; each one that an operator issues pays out what was withheld before it */
    static Money of(Bill bill, List<Refund> refunds) {
        Money zero = bill.zero();
        Money withheld = zero;
        for (int i = 0; i < refunds.size(); i++) {
            Refund refund = refunds.get(i);
            if (bill.isOfCancellation(refund)) {
                withheld = refund.status() == RefundStatus.CANCELLED ? withheld.plus(refund.amount()) : withheld;
            } else if (isOwed(refund) && !bill.isReplacement(refund, refunds.subList(0, i))) {
                withheld = MoneyUtils.max(zero, withheld.minus(refund.amount()));
            }
        }
        return withheld;
    }

    /** A refund that fails is still owed. */
    private static boolean isOwed(Refund refund) {
        return refund.status() != RefundStatus.CANCELLED && refund.status() != RefundStatus.WITHDRAWN;
    }
}
