package dev.warren.payments.export;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.Shares;
import dev.warren.events.TaxAmount;
import dev.warren.payments.domain.ReturnKey;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/**
 * Divides a movement among the tax rates of its order. Each refund or chargeback is taken from what the earlier ones
 * have left, so a payment that went back in full adds up to zero at every rate.
 *
 * <p>The lists of amounts have one entry for each of the order's taxes, and a last one for the rest, which has no tax.
 */
final class TaxSplit {

    /**
     * The part of a movement at one rate.
     *
     * @param rate null for the rest, and for added tax whose rate is unknown
     * @param tax null for the rest
     */
    record Part(@Nullable ExactRate rate, @Nullable Money tax, Money gross) {}

    private final List<TaxAmount> taxes;
    private final List<OfReturn> returns;
    private final Money zero;
    private final List<Money> grossLeft = new ArrayList<>();
    private final List<Money> taxLeft = new ArrayList<>();

    private TaxSplit(Money paid, @Nullable OfOrder order) {
        taxes = order == null ? List.of() : order.taxes();
        returns = order == null ? List.of() : order.returns();
        zero = Money.zero(paid.getCurrencyUnit());
        for (TaxAmount row : taxes) {
            grossLeft.add(row.gross());
            taxLeft.add(row.tax());
        }
        grossLeft.add(paid.minus(grossLeft));
    }

    /**
     * Returns the parts of a movement that are not zero. They add up to its amount.
     *
     * @param reversals the refunds and chargebacks of the same payment, oldest first; none for a sale
     * @param order null if order-service does not know the order
     */
    static List<Part> of(Movement movement, List<Movement> reversals, @Nullable OfOrder order) {
        var split = new TaxSplit(movement.paid(), order);
        for (Movement earlier : before(movement, reversals)) {
            if (earlier.replacedAt() == null) {
                split.take(earlier, reversals);
            }
        }
        return split.take(movement, reversals);
    }

    private static List<Movement> before(Movement movement, List<Movement> reversals) {
        return reversals.stream()
                .filter(it -> it.id().compareTo(movement.id()) < 0)
                .toList();
    }

    /** A refund that takes the place of failed ones pays for the same returns. */
    private static Stream<Integer> returnsPaidBy(Movement movement, List<Movement> reversals) {
        var key = ReturnKey.parse(movement.key());
        return key.isPresent()
                ? Stream.of(key.get().number())
                : before(movement, reversals).stream()
                        .filter(it -> movement.time().equals(it.replacedAt()))
                        .flatMap(it -> returnsPaidBy(it, reversals));
    }

    private List<Part> take(Movement movement, List<Movement> reversals) {
        Money amount = movement.amount();
        List<Integer> numbers = returnsPaidBy(movement, reversals).toList();
        List<Money> returned = sumOf(numbers, OfReturn::gross, grossLeft.size());
        List<Money> returnedTax = sumOf(numbers, OfReturn::tax, taxLeft.size());
        List<Money> gross = combine(spreadUpTo(amount, returned), grossLeft, MoneyUtils::min);
        gross = combine(gross, spreadUpTo(amount.minus(gross), combine(grossLeft, gross, Money::minus)), Money::plus);

        var parts = new ArrayList<Part>();
        for (int row = 0; row < taxes.size(); row++) {
            if (gross.get(row).isPositive()) {
                Money tax = gross.get(row).equals(returned.get(row))
                        ? fitted(row, returnedTax.get(row), gross.get(row))
                        : prorated(row, gross.get(row));
                taxLeft.set(row, taxLeft.get(row).minus(tax));
                parts.add(new Part(taxes.get(row).rate(), tax, gross.get(row)));
            }
        }
        // A chargeback after a refund can take more than remains. The excess has no tax to reverse.
        Money rest = amount.minus(gross.subList(0, taxes.size()));
        if (rest.isPositive()) {
            parts.add(new Part(null, null, rest));
        }
        Collections.copy(grossLeft, combine(grossLeft, gross, Money::minus));
        return parts;
    }

    private List<Money> sumOf(List<Integer> returnNumbers, Function<OfReturn, List<Money>> amounts, int rows) {
        return returns.stream()
                .filter(it -> returnNumbers.contains(it.number()))
                .map(amounts)
                .reduce(Collections.nCopies(rows, zero), (sum, next) -> combine(sum, next, Money::plus));
    }

    /** After other refunds, less of the row's tax or of its net amount can remain than the returned units had. */
    private Money fitted(int row, Money tax, Money gross) {
        Money netLeft = grossLeft.get(row).minus(taxLeft.get(row));
        return MoneyUtils.min(MoneyUtils.max(tax, gross.minus(netLeft)), taxLeft.get(row));
    }

    private Money prorated(int row, Money gross) {
        BigDecimal product = taxLeft.get(row).getAmount().multiply(gross.getAmount());
        return gross.withAmount(product.divide(grossLeft.get(row).getAmount(), gross.getScale(), RoundingMode.HALF_UP));
    }

    /** No share exceeds its weight. */
    private static List<Money> spreadUpTo(Money amount, List<Money> weights) {
        return Shares.spread(MoneyUtils.min(amount, Money.total(weights)), weights);
    }

    private static List<Money> combine(List<Money> one, List<Money> other, BinaryOperator<Money> operator) {
        return IntStream.range(0, one.size())
                .mapToObj(i -> operator.apply(one.get(i), other.get(i)))
                .toList();
    }
}
