package dev.warren.events;

import dev.warren.events.OrderLine.Kind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The arithmetic of an order's lines: totals, discounts, tax, and what each unit was paid. A parameter {@code line} is
 * a line's number, from 1.
 *
 * <p>A price includes the tax of its own rate. A {@code TAX} line adds tax, which is spread over the lines that it
 * covers by their amounts.
 *
 * @since 0.1.0
 */
public final class OrderLines {

    public static final int MOST_LINES = 100;

    private OrderLines() {}

    /** Returns one line of goods for each item. An item's rate of zero can mean that it is unknown, and becomes null. */
    public static List<OrderLine> of(List<OrderItem> items) {
        var lines = new ArrayList<OrderLine>(items.size());
        for (OrderItem item : items) {
            BigDecimal value = item.taxRate().value();
            ExactRate rate = value.signum() == 0 ? null : new ExactRate(value);
            lines.add(new OrderLine(Kind.GOODS, item.sku(), null, item.quantity(), item.unitPrice(), null, rate, null));
        }
        return List.copyOf(lines);
    }

    /**
     * Returns the sum of the lines' amounts.
     *
     * @throws InvalidFieldException if the list is empty, has more than 100 lines, or mixes currencies
     */
    public static Money total(List<OrderLine> lines) {
        Money sum = zero(Checks.list("lines", lines, 1, MOST_LINES));
        for (int i = 0; i < lines.size(); i++) {
            Checks.sameCurrency("lines[" + i + "].unitPrice", lines.get(i).unitPrice(), sum);
            sum = sum.plus(lines.get(i).amount());
        }
        return sum;
    }

    /**
     * Checks that the lines are a whole order with this total, so that every other method accepts them.
     *
     * @throws InvalidFieldException otherwise
     */
    public static void check(List<OrderLine> lines, Money total) {
        Checks.sumOfItems(total, total(lines));
        for (int i = 0; i < lines.size(); i++) {
            boolean isGoods = lines.get(i).kind() == Kind.GOODS;
            if (i == 0 ? !isGoods : (isGoods && lines.get(i - 1).kind() != Kind.GOODS)) {
                throw new InvalidFieldException("lines[" + i + "].kind", "is out of order: the goods must come first");
            }
            for (int covered : covers(lines.get(i))) {
                if (covered > lines.size() || lines.get(covered - 1).kind() == Kind.TAX) {
                    throw new InvalidFieldException(
                            "lines[" + i + "].covers", "must name lines that exist and are not TAX but had " + covered);
                }
            }
        }
        // This refuses a tax on a base of zero, and rates that add up to 1 or more.
        taxes(lines);
    }

    /**
     * Spreads a discount for the whole order over the goods, by what remains of them after their own discounts.
     *
     * @throws InvalidFieldException if the discount exceeds the amount of the goods
     */
    public static List<OrderLine> discounted(List<OrderLine> lines, Money discount) {
        List<Money> weights = lines.stream()
                .map(it -> it.kind() == Kind.GOODS ? it.amount() : zero(lines))
                .toList();
        List<Money> shares = Shares.spread(discount, weights);
        return IntStream.range(0, lines.size())
                .mapToObj(i -> lines.get(i).less(shares.get(i)))
                .toList();
    }

    /**
     * Returns the lines as items with the same total. A line whose amount is not a multiple of its quantity becomes two
     * items, whose prices differ by one minor unit. A line that is not goods has its kind as its SKU.
     */
    public static List<OrderItem> items(List<OrderLine> lines) {
        var items = new ArrayList<OrderItem>();
        for (OrderLine line : lines) {
            String sku = line.sku() == null ? line.kind().name() : line.sku();
            TaxRate rate = line.taxRate() == null || line.kind() == Kind.TAX
                    ? TaxRate.ZERO
                    : line.taxRate().forItem();
            Money price = line.amount().dividedBy(line.quantity(), RoundingMode.DOWN);
            int dearer =
                    line.amount().minus(price.multipliedBy(line.quantity())).getAmountMinorInt();
            items.add(new OrderItem(sku, line.quantity() - dearer, price, rate));
            if (dearer > 0) {
                items.add(new OrderItem(sku, dearer, price.plusMinor(1), rate));
            }
        }
        return List.copyOf(items);
    }

    /** Like {@link #items}, for the goods only. */
    public static List<OrderItem> goods(List<OrderLine> lines) {
        return items(lines.stream().filter(it -> it.kind() == Kind.GOODS).toList());
    }

    /**
     * Returns one row for each rate, in ascending order. If a rate is both included and added, it has two rows, and the
     * included tax comes first. Added taxes with unknown rates come last, with one row for the lines that have the same
     * taxes. A line is in no row if it is free, or if it has no rate and is not covered.
     *
     * <p>Included tax is {@code gross * rate / (1 + rate)}, rounded half up once for each rate. Added tax is not rounded.
     */
    public static List<TaxAmount> taxes(List<OrderLine> lines) {
        return taxes(lines, line -> lines.get(line - 1).quantity());
    }

    /**
     * Returns the same rows as {@link #taxes(List)}, but only for what the first units of each line were {@link #paid}.
     *
     * @param units gives the number of units for the number of a line
     */
    public static List<TaxAmount> taxes(List<OrderLine> lines, IntUnaryOperator units) {
        List<Money> added = added(lines);
        var taxes = new ArrayList<TaxAmount>();
        rows(lines).forEach((row, numbers) -> {
            Money amount = zero(lines);
            Money tax = amount;
            for (int line : numbers) {
                OrderLine it = lines.get(line - 1);
                amount = amount.plus(part(it.amount(), units.applyAsInt(line), it.quantity()));
                tax = tax.plus(part(added.get(line - 1), units.applyAsInt(line), it.quantity()));
            }
            taxes.add(
                    row.isAdded()
                            ? new TaxAmount(row.rate(), amount, tax, amount.plus(tax))
                            : included(Objects.requireNonNull(row.rate()), amount));
        });
        return List.copyOf(taxes);
    }

    /** Returns a line's share of the {@code TAX} lines that cover it. */
    public static Money added(List<OrderLine> lines, int line) {
        return added(lines).get(line - 1);
    }

    /**
     * Returns what the first {@code units} units of a line were paid, with their share of added tax. After {@code k}
     * units were returned, {@code n} more are worth {@code paid(k + n) - paid(k)}, so that the parts add up exactly. A
     * {@code TAX} line gives zero, because its amount is counted with the lines that it covers.
     *
     * @throws InvalidFieldException if {@code units} is negative or exceeds the line's quantity
     */
    public static Money paid(List<OrderLine> lines, int line, int units) {
        OrderLine it = lines.get(line - 1);
        Checks.between("units", units, 0, it.quantity());
        return it.kind() == Kind.TAX
                ? zero(lines)
                : part(it.amount(), units, it.quantity()).plus(part(added(lines, line), units, it.quantity()));
    }

    /**
     * Returns the refund for a return. What the provider cannot represent is carried over to the next return.
     *
     * @param before what the units of all earlier returns were paid
     * @param worth what the units of this return were paid
     */
    public static Money refund(Money before, Money worth, Provider provider) {
        long step = provider.step(worth.getCurrencyUnit());
        long steps = before.plus(worth).getAmountMinorLong() / step - before.getAmountMinorLong() / step;
        return Money.ofMinor(worth.getCurrencyUnit(), steps * step);
    }

    private static Money part(Money amount, int units, int quantity) {
        return amount.multipliedBy(units).dividedBy(quantity, RoundingMode.DOWN);
    }

    private static TaxAmount included(ExactRate rate, Money gross) {
        BigDecimal exact = gross.getAmount().multiply(rate.value());
        Money tax = gross.withAmount(
                exact.divide(BigDecimal.ONE.add(rate.value()), gross.getScale(), RoundingMode.HALF_UP));
        return new TaxAmount(rate, gross.minus(tax), tax, gross);
    }

    private static List<Money> added(List<OrderLine> lines) {
        var added = new ArrayList<>(Collections.nCopies(lines.size(), zero(lines)));
        for (OrderLine tax : lines) {
            if (tax.kind() == Kind.TAX) {
                List<Integer> indexes =
                        covers(tax).stream().sorted().map(it -> it - 1).toList();
                List<Money> shares = Shares.spread(
                        tax.amount(),
                        indexes.stream().map(it -> lines.get(it).amount()).toList());
                for (int i = 0; i < indexes.size(); i++) {
                    added.set(indexes.get(i), added.get(indexes.get(i)).plus(shares.get(i)));
                }
            }
        }
        return added;
    }

    /** Returns the numbers of the lines in each row. */
    private static SortedMap<Row, List<Integer>> rows(List<OrderLine> lines) {
        var rows = new TreeMap<Row, List<Integer>>(Row.ORDER);
        for (int line = 1; line <= lines.size(); line++) {
            Row row = row(lines, line);
            if (row != null && !lines.get(line - 1).amount().isZero()) {
                rows.computeIfAbsent(row, it -> new ArrayList<>()).add(line);
            }
        }
        return rows;
    }

    private static @Nullable Row row(List<OrderLine> lines, int line) {
        var covering = new ArrayList<Integer>();
        ExactRate added = ExactRate.ZERO;
        for (int number = 1; number <= lines.size(); number++) {
            OrderLine tax = lines.get(number - 1);
            if (tax.kind() == Kind.TAX && covers(tax).contains(line)) {
                covering.add(number);
                added = sum(added, tax.taxRate());
            }
        }
        if (!covering.isEmpty()) {
            return new Row(added, true, added == null ? covering : List.of());
        }
        OrderLine it = lines.get(line - 1);
        return it.taxRate() == null || it.kind() == Kind.TAX
                ? null
                : new Row(it.taxRate().normalized(), false, List.of());
    }

    private static @Nullable ExactRate sum(@Nullable ExactRate one, @Nullable ExactRate other) {
        return one == null || other == null ? null : new ExactRate(one.value().add(other.value())).normalized();
    }

    private static List<Integer> covers(OrderLine line) {
        return Objects.requireNonNullElse(line.covers(), List.of());
    }

    private static Money zero(List<OrderLine> lines) {
        return Money.zero(lines.getFirst().unitPrice().getCurrencyUnit());
    }

    /**
     * @param taxLines the numbers of the TAX lines if the rate is unknown, and otherwise empty. Unknown rates may
     *     differ, and in a common row, a return would be booked with their average
     */
    private record Row(@Nullable ExactRate rate, boolean isAdded, List<Integer> taxLines) {

        /** Every known rate is below 1. */
        static final Comparator<Row> ORDER = Comparator.comparing(
                        (Row it) -> it.rate == null ? BigDecimal.ONE : it.rate.value())
                .thenComparing(Row::isAdded)
                .thenComparing(it -> it.taxLines.toArray(Integer[]::new), Arrays::compare);
    }
}
