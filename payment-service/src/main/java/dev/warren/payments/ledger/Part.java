package dev.warren.payments.ledger;

import dev.warren.events.ExactRate;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The part of an amount at one tax rate. Its amounts have no sign.
 *
 * @param row the index in the order's taxes, because several rows can have one rate; {@link #REST} for the rest, which
 *     has no known tax
 * @param rate null for the rest, and for added tax whose rate is unknown
 * @param tax zero for the rest
 */
public record Part(int row, @Nullable ExactRate rate, Money tax, Money gross) {

    static final int REST = -1;

    static Part rest(Money gross) {
        return new Part(REST, null, Money.zero(gross.getCurrencyUnit()), gross);
    }

    public boolean isTaxKnown() {
        return row != REST;
    }

    Part with(Money newTax, Money newGross) {
        return new Part(row, rate, newTax, newGross);
    }
}
