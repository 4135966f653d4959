package dev.warren.payments.ledger;

import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.Shares;
import dev.warren.events.TaxAmount;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/**
 * Divides the outflows of one sale among its tax rates. Each is taken from what the others have left, so a payment that
 * went back in full adds up to zero at every rate. Not thread-safe.
 *
 * <p>The lists of parts inside have one element for each taxed part of the sale, and a last one for the rest.
 */
final class TaxSplit {

    private final Money zero;
    private final List<Part> none;
    private final List<Part> sold;

    /** Its rest exceeds that of the sale if a chargeback after a refund took more than remained. */
    private List<Part> taken;

    TaxSplit(List<Part> sale) {
        zero = Money.zero(sale.getFirst().gross().getCurrencyUnit());
        var rows = new ArrayList<Part>();
        sale.stream().filter(Part::isTaxKnown).forEach(it -> rows.add(it.with(zero, zero)));
        rows.add(Part.rest(zero));
        none = List.copyOf(rows);
        sold = byRow(sale);
        taken = none;
    }

    /** @param order null if order-service does not know the order */
    static List<Part> ofSale(Money paid, @Nullable OfOrder order) {
        List<TaxAmount> taxes = order == null ? List.of() : order.taxes();
        var parts = new ArrayList<Part>();
        for (TaxAmount it : taxes) {
            parts.add(new Part(parts.size(), it.rate(), it.tax(), it.gross()));
        }
        // An order that a restore left with another payment than its own must not stop the ledger.
        if (taxes.stream().anyMatch(it -> !it.gross().isSameCurrency(paid))
                || paid.minus(amounts(parts, Part::gross)).isNegative()) {
            parts.clear();
        }
        parts.add(Part.rest(paid.minus(amounts(parts, Part::gross))));
        return withoutZeros(parts);
    }

    /** Returns what the units of a return were paid. */
    static List<Part> ofReturn(OfReturn returned) {
        var parts = new ArrayList<Part>();
        for (int row = 0; row < returned.tax().size(); row++) {
            parts.add(new Part(
                    row, null, returned.tax().get(row), returned.gross().get(row)));
        }
        parts.add(Part.rest(returned.gross().getLast()));
        return parts;
    }

    /** Counts an outflow, or its reversal, that is already in the ledger. */
    void count(Entry entry) {
        taken = combineParts(taken, byRow(entry.parts()), entry.isReversal() ? Money::minus : Money::plus);
    }

    /**
     * Returns the parts of a new outflow, and counts it. What exceeds the remainder of the sale has no tax to reverse.
     *
     * @param preferred what its units were paid; empty if it names none
     */
    List<Part> take(Money amount, List<Part> preferred) {
        List<Part> left = plusRest(combineParts(sold, taken, Money::minus), excess());
        List<Part> parts = divide(amount, byRow(preferred), left);
        parts = plusRest(parts, amount.minus(amounts(parts, Part::gross)));
        taken = combineParts(taken, parts, Money::plus);
        return withoutZeros(parts);
    }

    /**
     * Returns the parts of an outflow's reversal, and counts it. They are those of the outflow, unless more than the
     * whole sale had gone back. That excess comes back first, because it reversed no tax.
     */
    List<Part> reverse(Entry outflow) {
        Money untaxed = MoneyUtils.min(excess(), outflow.gross());
        List<Part> own = byRow(outflow.parts());
        own = plusRest(own, MoneyUtils.min(untaxed, own.getLast().gross()).negated());
        List<Part> parts = divide(outflow.gross().minus(untaxed), own, plusRest(taken, excess().negated()));
        parts = plusRest(parts, untaxed);
        taken = combineParts(taken, parts, Money::minus);
        return withoutZeros(parts);
    }

    private Money excess() {
        return MoneyUtils.max(zero, taken.getLast().gross().minus(sold.getLast().gross()));
    }

    /** Takes as much of the amount as is available: first as the preferred parts have it, then from all that remain. */
    private List<Part> divide(Money amount, List<Part> preferred, List<Part> available) {
        List<Money> limits = amounts(available, Part::gross);
        List<Money> gross = combine(spreadUpTo(amount, amounts(preferred, Part::gross)), limits, MoneyUtils::min);
        gross = combine(gross, spreadUpTo(amount.minus(gross), combine(limits, gross, Money::minus)), Money::plus);

        var parts = new ArrayList<Part>();
        for (int i = 0; i < available.size(); i++) {
            Part from = available.get(i);
            parts.add(gross.get(i).isZero() ? none.get(i) : partOf(from, gross.get(i), preferred.get(i)));
        }
        return parts;
    }

    /** After other refunds, less of the tax or of the net amount can remain than the preferred part has. */
    private static Part partOf(Part available, Money gross, Part preferred) {
        if (gross.equals(preferred.gross())) {
            Money leastTax = gross.minus(available.gross().minus(available.tax()));
            return available.with(MoneyUtils.min(MoneyUtils.max(preferred.tax(), leastTax), available.tax()), gross);
        }
        BigDecimal product = available.tax().getAmount().multiply(gross.getAmount());
        BigDecimal tax = product.divide(available.gross().getAmount(), gross.getScale(), RoundingMode.HALF_UP);
        return available.with(gross.withAmount(tax), gross);
    }

    /** Adds up the parts of each row, and leaves out the rows that the sale does not have. */
    private List<Part> byRow(List<Part> parts) {
        return none.stream()
                .map(row -> {
                    List<Part> same =
                            parts.stream().filter(it -> it.row() == row.row()).toList();
                    return row.with(zero.plus(amounts(same, Part::tax)), zero.plus(amounts(same, Part::gross)));
                })
                .toList();
    }

    private static List<Part> plusRest(List<Part> parts, Money amount) {
        var all = new ArrayList<>(parts);
        all.add(Part.rest(all.removeLast().gross().plus(amount)));
        return Collections.unmodifiableList(all);
    }

    private static List<Part> withoutZeros(List<Part> parts) {
        return parts.stream().filter(it -> it.gross().isPositive()).toList();
    }

    private static List<Money> amounts(List<Part> parts, Function<Part, Money> amount) {
        return parts.stream().map(amount).toList();
    }

    /** No share exceeds its weight. */
    private static List<Money> spreadUpTo(Money amount, List<Money> weights) {
        return Shares.spread(MoneyUtils.min(amount, Money.total(weights)), weights);
    }

    private static List<Part> combineParts(List<Part> one, List<Part> other, BinaryOperator<Money> operator) {
        return combine(
                one, other, (a, b) -> a.with(operator.apply(a.tax(), b.tax()), operator.apply(a.gross(), b.gross())));
    }

    private static <T> List<T> combine(List<T> one, List<T> other, BinaryOperator<T> operator) {
        return IntStream.range(0, one.size())
                .mapToObj(i -> operator.apply(one.get(i), other.get(i)))
                .toList();
    }
}
