package dev.warren.orders.placing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.warren.edge.problem.Problem;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderLine;
import dev.warren.orders.placing.OrderRequest.Charge;
import dev.warren.orders.placing.OrderRequest.Discount;
import dev.warren.orders.placing.OrderRequest.Item;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class LineBuilderTest {
    private static final Charge SHIPPING = new Charge("SHIPPING", usd("5.00"), null, null, null);

    private List<Item> items = List.of(item(3, "10.00", null), item(1, "20.00", null));

    @Test
    void the_discounts_of_lines_apply_before_that_of_the_order_which_spares_the_charges() {
        var lines = LineBuilder.build(
                items, List.of(SHIPPING), List.of(off("0.50", null), off("20.00", 1), off("0.50", null)));

        assertThat(lines).extracting(OrderLine::amount).containsExactly(usd("9.67"), usd("19.33"), usd("5.00"));
        assertThat(lines).extracting(OrderLine::discount).containsExactly(usd("20.33"), usd("0.67"), null);
    }

    @Test
    void shipping_can_be_discounted_to_zero() {
        var lines = LineBuilder.build(items, List.of(SHIPPING), List.of(off("5.00", 3)));

        assertThat(lines.getLast().amount()).isEqualTo(usd("0.00"));
    }

    @Test
    void a_tax_covers_all_goods_unless_it_names_its_lines_which_may_follow_it() {
        var lines =
                LineBuilder.build(items, List.of(tax("0.04", null), tax("0.04", List.of(5, 1)), SHIPPING), List.of());

        assertThat(lines.get(2).covers()).containsExactly(1, 2);
        assertThat(lines.get(3).covers()).containsExactly(1, 5);
    }

    @Test
    void a_discount_must_be_positive_and_fit_what_remains_of_its_base() {
        assertRefused(List.of(), List.of(off("0.00", null)), "discounts[0].amount.amount", "more than zero");
        assertRefused(List.of(), List.of(off("-1.00", 1)), "discounts[0].amount.amount", "not be negative");
        assertRefused(
                List.of(), List.of(off("15.00", 2), off("5.01", 2)), "discounts[1].amount.amount", "line 2, USD 5.00");
        assertRefused(List.of(SHIPPING), List.of(off("40.01", null), off("10.00", 1)), "discounts", "USD 40.00");
    }

    @Test
    void a_discount_names_a_line_that_exists_and_is_no_tax() {
        assertRefused(List.of(), List.of(off("1.00", 3)), "discounts[0].line", "from 1 to 2");
        assertRefused(List.of(tax(null, null)), List.of(off("1.00", 3)), "discounts[0].line", "TAX line");
    }

    @Test
    void every_amount_is_in_the_currency_of_the_first_item() {
        Money euro = Money.parse("EUR 1.00");

        assertRefused(
                List.of(new Charge("FEE", euro, null, null, null)), List.of(), "charges[0].amount.currency", "be USD");
        assertRefused(List.of(), List.of(new Discount(euro, null)), "discounts[0].amount.currency", "be USD");
    }

    @Test
    void only_a_tax_covers_lines_and_it_names_each_once() {
        var fee = new Charge("FEE", usd("1.00"), null, null, List.of(1));

        assertRefused(List.of(fee), List.of(), "charges[0].covers", "must be omitted");
        assertRefused(List.of(tax(null, List.of())), List.of(), "charges[0].covers", "at least one");
        assertRefused(List.of(tax(null, List.of(1, 1))), List.of(), "charges[0].covers", "each once");
        assertRefused(List.of(tax(null, List.of(4))), List.of(), "charges[0].covers", "from 1 to 3");
        assertRefused(List.of(tax(null, List.of(3))), List.of(), "charges[0].covers", "TAX line");
    }

    @Test
    void no_line_is_taxed_both_in_its_price_and_on_top() {
        items = List.of(item(1, "10.00", "0"), item(1, "20.00", "0.19"));

        assertRefused(List.of(tax("0.08", null)), List.of(), "charges[0].covers", "set items[1].taxRate");
        assertThat(LineBuilder.build(items, List.of(tax("0.08", List.of(1))), List.of()))
                .hasSize(3);
    }

    @Test
    void a_tax_needs_a_base_after_the_discounts_and_rates_that_add_up_to_less_than_one() {
        assertRefused(List.of(tax(null, null)), List.of(off("50.00", null)), "charges[0].amount.amount", "be zero");
        assertRefused(List.of(tax("0.5", null), tax("0.5", List.of(2))), List.of(), "charges[1].taxRate", "line 2");
    }

    @Test
    void a_discount_on_an_amount_that_is_too_large_is_a_client_error() {
        items = List.of(item(10_000, "999999999999999.99", null));

        assertRefused(List.of(), List.of(off("1.00", null)), "discounts", "too large");
    }

    @Test
    void shipping_and_fees_need_a_rate_only_beside_a_line_that_includes_tax() {
        var exempt = new Charge("FEE", usd("1.00"), null, ExactRate.ZERO, null);
        var taxed = new Charge("FEE", usd("1.00"), null, ExactRate.parse("0.19"), null);

        items = List.of(item(1, "10.00", "0"), item(1, "20.00", null));
        assertThat(lackingRate(SHIPPING, tax("0.08", null))).isNull();
        assertThat(lackingRate(SHIPPING, taxed)).isEqualTo("charges[0].taxRate");

        items = List.of(item(1, "10.00", null), item(1, "20.00", "0.07"));
        assertThat(lackingRate(exempt, taxed, tax(null, List.of(1)))).isNull();
        assertThat(lackingRate(exempt, SHIPPING)).isEqualTo("charges[1].taxRate");
    }

    /** Returns the field for which the order is refused, or null. */
    private String lackingRate(Charge... charges) {
        var lines = LineBuilder.build(items, List.of(charges), List.of());
        var refusal = catchThrowableOfType(ProblemException.class, () -> LineBuilder.requireRatesOfCharges(lines));
        return refusal == null ? null : refusal.problem().field();
    }

    private void assertRefused(List<Charge> charges, List<Discount> discounts, String field, String detail) {
        Problem problem = catchThrowableOfType(
                        ProblemException.class, () -> LineBuilder.build(items, charges, discounts))
                .problem();

        assertThat(problem.status()).isEqualTo(400);
        assertThat(problem.field()).isEqualTo(field);
        assertThat(problem.detail()).contains(detail);
    }

    private static Item item(int quantity, String price, String rate) {
        return new Item("TEA", quantity, usd(price), rate == null ? null : ExactRate.parse(rate), null, null);
    }

    private static Charge tax(String rate, List<Integer> covers) {
        return new Charge("TAX", usd("2.00"), null, rate == null ? null : ExactRate.parse(rate), covers);
    }

    private static Discount off(String amount, Integer line) {
        return new Discount(usd(amount), line);
    }

    private static Money usd(String amount) {
        return Money.parse("USD " + amount);
    }
}
