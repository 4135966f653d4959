package dev.warren.events;

import dev.warren.events.OrderLine.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/** Makes random valid orders with discounts, charges and added tax, in currencies with 0, 2 and 3 decimals. */
final class AnyLines {

    private static final List<String> CURRENCIES = List.of("JPY", "EUR", "KWD", "MGA");
    private static final List<String> RATES = List.of("0", "0.07", "0.070", "0.19", "0.08875", "0.000001");

    private final Random random;
    private final CurrencyUnit currency;
    private final long highestPrice;

    private AnyLines(Random random) {
        this.random = random;
        this.currency = CurrencyUnit.of(CURRENCIES.get(random.nextInt(CURRENCIES.size())));
        // Small prices provoke rounding, and the products of large ones overflow a long.
        this.highestPrice = List.of(3L, 5_000L, 1_000_000_000L).get(random.nextInt(3));
    }

    static List<OrderLine> of(Random random) {
        return new AnyLines(random).order();
    }

    private List<OrderLine> order() {
        var lines = new ArrayList<OrderLine>();
        for (int i = random.nextInt(6); i >= 0; i--) {
            int quantity = 1 + random.nextInt(random.nextInt(10) == 0 ? 10_000 : 7);
            lines.add(line(Kind.GOODS, "SKU-" + random.nextInt(4), quantity));
        }
        Money discount = upTo(OrderLines.total(lines).getAmountMinorLong());
        for (int i = random.nextInt(3); i > 0; i--) {
            lines.add(line(random.nextBoolean() ? Kind.SHIPPING : Kind.FEE, null, 1));
        }
        List<OrderLine> untaxed = random.nextBoolean() ? OrderLines.discounted(lines, discount) : lines;
        var all = new ArrayList<>(untaxed);
        for (int i = random.nextInt(3); i > 0; i--) {
            var covers = IntStream.rangeClosed(1, untaxed.size())
                    .filter(it -> untaxed.get(it - 1).taxRate() == null && random.nextInt(4) > 0)
                    .boxed()
                    .toList();
            if (!covers.isEmpty()) {
                Money base = OrderLines.total(
                        covers.stream().map(it -> untaxed.get(it - 1)).toList());
                all.add(new OrderLine(Kind.TAX, null, null, 1, upTo(base.getAmountMinorLong()), null, rate(), covers));
            }
        }
        return all;
    }

    private OrderLine line(Kind kind, String sku, int quantity) {
        String name = random.nextBoolean() ? "Grüner Tee" : null;
        var line = new OrderLine(kind, sku, name, quantity, upTo(highestPrice), null, rate(), null);
        return random.nextBoolean() ? line.less(upTo(line.amount().getAmountMinorLong())) : line;
    }

    private ExactRate rate() {
        return random.nextBoolean() ? null : ExactRate.parse(RATES.get(random.nextInt(RATES.size())));
    }

    private Money upTo(long minor) {
        return Money.ofMinor(currency, random.nextLong(minor + 1));
    }
}
