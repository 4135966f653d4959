package dev.warren.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.OrderLine.Kind;
import dev.warren.fixtures.TestSeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderLinesTest {

    private final Random random = new Random(TestSeed.of(OrderLinesTest.class));

    @ParameterizedTest
    @CsvSource({"0.190, 0.190", "0.190000, 0.19", "0.08875, 0", "0.000000, 0"})
    void an_item_gets_a_rate_only_if_it_is_exact(String rate, String ofItem) {
        assertThat(ExactRate.parse(rate).forItem()).hasToString(ofItem);
    }

    @Test
    void an_item_with_a_rate_of_zero_shows_no_tax_but_a_line_does() {
        assertThat(OrderLines.taxes(OrderLines.of(List.of(new OrderItem("TEA", 1, usd("1.00"))))))
                .isEmpty();
        assertThat(OrderLines.taxes(List.of(goods(1, "1.00", "0.00")))).containsExactly(row("0", "1.00", "0.00"));
    }

    @Test
    void included_tax_is_rounded_half_up_once_for_each_rate() {
        var lines = List.of(goods(1, "0.01", "0.2"), goods(1, "37.50", "0.07"), goods(1, "0.02", "0.20"));

        assertThat(OrderLines.taxes(lines)).containsExactly(row("0.07", "35.05", "2.45"), row("0.2", "0.02", "0.01"));
    }

    @Test
    void added_taxes_have_the_sum_of_their_rates_and_are_paid_with_their_units() {
        var lines = List.of(
                goods(3, "10.00", null),
                goods(1, "5.00", null),
                goods(1, "7.00", null),
                goods(1, "1.04", "0.04"),
                tax("1.20", "0.04", 1),
                tax("1.46", "0.04875", 1),
                tax("0.50", null, 2));

        assertThat(OrderLines.taxes(lines))
                .containsExactly(
                        row("0.04", "1.00", "0.04"), row("0.08875", "30.00", "2.66"), row(null, "5.00", "0.50"));
        assertThat(OrderLines.taxes(lines, line -> line == 1 ? 1 : 0))
                .containsExactly(
                        row("0.04", "0.00", "0.00"), row("0.08875", "10.00", "0.88"), row(null, "0.00", "0.00"));
        assertThat(IntStream.rangeClosed(0, 3).mapToObj(units -> OrderLines.paid(lines, 1, units)))
                .containsExactly(usd("0.00"), usd("10.88"), usd("21.77"), usd("32.66"));
    }

    @Test
    void added_taxes_with_unknown_rates_share_no_row() {
        var lines = List.of(
                goods(1, "100.00", null),
                goods(1, "100.00", null),
                goods(1, "50.00", null),
                tax("15.00", null, 1, 3),
                tax("1.00", null, 2));

        assertThat(OrderLines.taxes(lines)).containsExactly(row(null, "150.00", "15.00"), row(null, "100.00", "1.00"));
    }

    @Test
    void a_free_line_is_in_no_row() {
        var lines = List.of(goods(1, "10.70", "0.07"), goods(1, "4.90", "0.19").less(usd("4.90")));

        assertThat(OrderLines.taxes(lines)).containsExactly(row("0.07", "10.00", "0.70"));
    }

    @Test
    void a_discount_for_the_order_is_spread_over_what_remains_of_the_goods() {
        var shipping = new OrderLine(Kind.SHIPPING, null, null, 1, usd("4.90"), null, null, null);
        var lines = List.of(goods(3, "10.00", "0.19").less(usd("10.00")), goods(1, "10.00", null), shipping);

        assertThat(OrderLines.items(OrderLines.discounted(lines, usd("1.00"))))
                .containsExactly(
                        new OrderItem("TEA", 2, usd("6.44"), TaxRate.parse("0.19")),
                        new OrderItem("TEA", 1, usd("6.45"), TaxRate.parse("0.19")),
                        new OrderItem("TEA", 1, usd("9.67")),
                        new OrderItem("SHIPPING", 1, usd("4.90")));
        assertThatThrownBy(() -> OrderLines.discounted(lines, usd("30.01"))).hasMessageStartingWith("discount must be");
    }

    @Test
    void lines_that_are_no_whole_order_are_refused() {
        var tea = goods(1, "1.00", null);

        assertRefused("lines[0].kind", tax("0.10", null, 2), tea);
        assertRefused("lines[2].kind", tea, tax("0.10", null, 1), tea);
        assertRefused("lines[1].covers", tea, tax("0.10", null, 2));
        assertRefused("lines[1].covers", tea, tax("0.10", null, 3));
        assertRefused("its base is zero", goods(1, "0.00", null), tax("0.10", null, 1));
        assertRefused("below 1", tea, tax("0.50", "0.5", 1), tax("0.50", "0.5", 1));
        assertThatThrownBy(() -> OrderLines.check(List.of(tea), usd("1.01"))).hasMessageStartingWith("total must be");
    }

    @Test
    void the_items_of_any_order_have_its_total_and_its_units() {
        forAnyOrder(lines -> {
            var goods = lines.stream().filter(it -> it.kind() == Kind.GOODS).toList();

            assertThat(OrderItem.total(OrderLines.items(lines))).isEqualTo(OrderLines.total(lines));
            assertThat(OrderItem.total(OrderLines.goods(lines))).isEqualTo(OrderLines.total(goods));
            assertThat(OrderLines.goods(lines).stream()
                            .mapToInt(OrderItem::quantity)
                            .sum())
                    .isEqualTo(goods.stream().mapToInt(OrderLine::quantity).sum());
        });
    }

    @Test
    void the_units_of_any_order_add_up_to_its_tax_rows_and_its_total() {
        forAnyOrder(lines -> {
            Money total = OrderLines.total(lines);
            List<TaxAmount> taxes = OrderLines.taxes(lines);
            var byRow = new ArrayList<>(Collections.nCopies(taxes.size() + 1, Money.zero(total.getCurrencyUnit())));
            for (int line = 1; line <= lines.size(); line++) {
                int only = line;
                int quantity = lines.get(line - 1).quantity();
                Money rest = OrderLines.paid(lines, line, quantity);
                List<TaxAmount> own = OrderLines.taxes(lines, it -> it == only ? quantity : 0);
                for (int row = 0; row < own.size(); row++) {
                    byRow.set(row, byRow.get(row).plus(own.get(row).gross()));
                    rest = rest.minus(own.get(row).gross());
                }
                assertThat(rest).isIn(Money.zero(total.getCurrencyUnit()), OrderLines.paid(lines, line, quantity));
                byRow.set(own.size(), byRow.getLast().plus(rest));
            }

            assertThat(byRow.subList(0, taxes.size()))
                    .isEqualTo(taxes.stream().map(TaxAmount::gross).toList());
            assertThat(Money.total(byRow)).isEqualTo(total);
        });
    }

    @Test
    void returning_any_order_in_any_parts_refunds_its_total_in_amounts_that_the_provider_takes() {
        forAnyOrder(lines -> {
            Provider provider = random.nextBoolean() ? Provider.STRIPE : Provider.SIMULATED;
            Money total = OrderLines.total(lines);
            Money before = Money.zero(total.getCurrencyUnit());
            Money refunded = before;
            for (int line = 1; line <= lines.size(); line++) {
                int returned = 0;
                while (returned < lines.get(line - 1).quantity()) {
                    int next = 1 + random.nextInt(returned, lines.get(line - 1).quantity());
                    Money worth = OrderLines.paid(lines, line, next).minus(OrderLines.paid(lines, line, returned));
                    Money refund = OrderLines.refund(before, worth, provider);
                    assertThat(worth.isNegative() || refund.isNegative()).isFalse();
                    assertThat(provider.refuses(refund)).isEmpty();
                    before = before.plus(worth);
                    refunded = refunded.plus(refund);
                    returned = next;
                }
            }
            // Only a total that the provider would not have charged leaves a rest.
            long rest = provider.refuses(total).isEmpty() ? 0 : provider.step(total.getCurrencyUnit()) - 1;
            assertThat(total.minus(refunded).getAmountMinorLong()).isBetween(0L, rest);
        });
    }

    private void forAnyOrder(Consumer<List<OrderLine>> property) {
        for (int i = 0; i < 1_000; i++) {
            List<OrderLine> lines = AnyLines.of(random);
            try {
                property.accept(lines);
            } catch (AssertionError | InvalidFieldException failure) {
                throw new AssertionError("The property fails for " + lines, failure);
            }
        }
    }

    private static void assertRefused(String message, OrderLine... lines) {
        assertThatThrownBy(() -> OrderLines.check(List.of(lines), OrderLines.total(List.of(lines))))
                .isInstanceOf(InvalidFieldException.class)
                .hasMessageContaining(message);
    }

    private static OrderLine goods(int quantity, String price, String rate) {
        return new OrderLine(Kind.GOODS, "TEA", null, quantity, usd(price), null, rate(rate), null);
    }

    private static OrderLine tax(String amount, String rate, Integer... covers) {
        return new OrderLine(Kind.TAX, null, null, 1, usd(amount), null, rate(rate), List.of(covers));
    }

    private static TaxAmount row(String rate, String net, String tax) {
        return new TaxAmount(rate(rate), usd(net), usd(tax), usd(net).plus(usd(tax)));
    }

    private static ExactRate rate(String text) {
        return text == null ? null : ExactRate.parse(text);
    }

    private static Money usd(String amount) {
        return Money.parse("USD " + amount);
    }
}
