package dev.warren.payments.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.TaxAmount;
import dev.warren.local.TestSeed;
import dev.warren.payments.Fixtures;
import dev.warren.payments.export.Movement.Type;
import dev.warren.payments.export.TaxSplit.Part;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The order has 10.70 at 7 %, 23.80 at 19 % and 5.50 without a rate. Return 1 is one of two units at 19 %. */
class TaxSplitTest {

    private static final UUID ORDER = Fixtures.ORDER.value();

    private Money paid = eur("40.00");
    private @Nullable OfOrder order = new OfOrder(
            ORDER,
            null,
            "DE",
            List.of(row("0.07", eur("0.70"), eur("10.70")), row("0.19", eur("3.80"), eur("23.80"))),
            List.of(new OfReturn(1, List.of(eur("0"), eur("11.90"), eur("0")), List.of(eur("0"), eur("1.90")))));
    private final List<Movement> reversals = new ArrayList<>();

    @Test
    void a_sale_has_the_taxes_of_its_order_and_a_rest() {
        assertThat(text(sale())).containsExactly("0.07 0.70 10.70", "0.19 3.80 23.80", "null null 5.50");
    }

    @Test
    void a_sale_of_an_unknown_order_has_no_tax() {
        order = null;

        assertThat(text(sale())).containsExactly("null null 40.00");
    }

    @Test
    void a_refund_by_amount_is_spread_over_all_rates() {
        assertThat(text(refund("1", eur("20.00"))))
                .containsExactly("0.07 0.35 5.35", "0.19 1.90 11.90", "null null 2.75");
    }

    @Test
    void a_return_has_the_rate_of_its_units_and_a_later_cancellation_has_what_remains() {
        Movement returned = refund("return-1-1", eur("11.90"));
        Movement cancelled = refund("2", eur("28.10"));

        assertThat(text(returned)).containsExactly("0.19 1.90 11.90");
        assertThat(text(cancelled)).containsExactly("0.07 0.70 10.70", "0.19 1.90 11.90", "null null 5.50");
    }

    @Test
    void a_return_has_exactly_the_added_tax_that_it_refunded() {
        paid = eur("326.63");
        var oneOfThree = new OfReturn(1, List.of(eur("108.87"), eur("0")), List.of(eur("8.87")));
        order = new OfOrder(ORDER, null, "US", List.of(row("0.08875", eur("26.63"), paid)), List.of(oneOfThree));

        assertThat(text(refund("return-1-1", eur("108.87")))).containsExactly("0.08875 8.87 108.87");
        assertThat(text(refund("2", eur("217.76")))).containsExactly("0.08875 17.76 217.76");
    }

    @Test
    void a_return_takes_from_other_rates_what_an_earlier_refund_has_taken_from_its_own() {
        refund("1", eur("24.00"));

        assertThat(text(refund("return-1-1", eur("11.90"))))
                .containsExactly("0.07 0.10 1.57", "0.19 1.52 9.52", "null null 0.81");
    }

    @Test
    void the_retry_of_a_return_whose_refund_failed_twice_has_the_rate_of_its_units() {
        add(Type.REFUND, "return-1-1", eur("11.90"), Instant.ofEpochSecond(1));
        add(Type.REFUND, "retry-2", eur("11.90"), Instant.ofEpochSecond(2));

        assertThat(text(refund("retry-3", eur("11.90")))).containsExactly("0.19 1.90 11.90");
        assertThat(text(refund("4", eur("28.10"))))
                .containsExactly("0.07 0.70 10.70", "0.19 1.90 11.90", "null null 5.50");
    }

    @Test
    void a_chargeback_after_a_refund_reverses_no_tax_twice() {
        refund("return-1-1", eur("11.90"));

        assertThat(text(add(Type.CHARGEBACK, "", paid, null)))
                .containsExactly("0.07 0.70 10.70", "0.19 1.90 11.90", "null null 17.40");
    }

    @Test
    void the_parts_add_up_to_each_refund_and_all_refunds_to_the_sale_at_every_rate() {
        long first = TestSeed.of(TaxSplitTest.class, 0);
        for (long seed = first; seed < first + 300; seed++) {
            new TaxSplitTest().refundEverything(seed);
        }
    }

    private void refundEverything(long seed) {
        var random = new Random(seed);
        var currency = CurrencyUnit.of(List.of("JPY", "EUR", "KWD").get((int) Math.floorMod(seed, 3L)));
        long most = random.nextBoolean() ? 20 : 100_000_000_000_000_000L;
        var taxes = new ArrayList<TaxAmount>();
        var returned = new ArrayList<Money>();
        var returnedTax = new ArrayList<Money>();
        for (String rate : List.of("0", "0.07", "0.08875").subList(0, random.nextInt(4))) {
            long gross = random.nextLong(most);
            taxes.add(row(rate, Money.ofMinor(currency, random.nextLong(gross + 1)), Money.ofMinor(currency, gross)));
            long worth = random.nextLong(gross + 1);
            returned.add(Money.ofMinor(currency, worth));
            returnedTax.add(Money.ofMinor(currency, random.nextLong(worth + 1)));
        }
        returned.add(Money.ofMinor(currency, 1));
        order = new OfOrder(ORDER, null, "DE", taxes, List.of(new OfReturn(1, returned, returnedTax)));
        paid = Money.ofMinor(currency, 1 + random.nextLong(most))
                .plus(taxes.stream().map(TaxAmount::gross).toList());
        for (long left = paid.getAmountMinorLong(); left > 0; ) {
            long amount = reversals.size() == 6 ? left : 1 + random.nextLong(left);
            refund(random.nextBoolean() ? "return-1-1" : "1", Money.ofMinor(currency, amount));
            left -= amount;
        }

        var refunded = new ArrayList<Part>();
        for (Movement refund : reversals) {
            List<Part> parts = TaxSplit.of(refund, reversals, order);
            assertThat(sum(parts.stream().map(Part::gross))).as("seed %s", seed).isEqualTo(refund.amount());
            refunded.addAll(parts);
        }
        assertThat(refunded)
                .as("seed %s", seed)
                .allMatch(it -> it.tax() == null
                        || it.tax().isPositiveOrZero() && !it.tax().isGreaterThan(it.gross()));
        for (TaxAmount row : taxes) {
            List<Part> parts = refunded.stream()
                    .filter(it -> Objects.equals(it.rate(), row.rate()))
                    .toList();
            assertThat(List.of(
                            sum(parts.stream().map(Part::tax)),
                            sum(parts.stream().map(Part::gross))))
                    .as("seed %s", seed)
                    .containsExactly(row.tax(), row.gross());
        }
    }

    private Money sum(Stream<Money> amounts) {
        return Money.total(paid.getCurrencyUnit(), amounts.toList());
    }

    private Movement sale() {
        return new Movement(ORDER, Type.SALE, ORDER, ORDER, paid, paid, Instant.EPOCH, "CAPTURED", null, "", null);
    }

    private Movement refund(String key, Money amount) {
        return add(Type.REFUND, key, amount, null);
    }

    /** The movements are one second apart. */
    private Movement add(Type type, String key, Money amount, @Nullable Instant replacedAt) {
        int second = reversals.size();
        reversals.add(new Movement(
                new UUID(second, 0),
                type,
                ORDER,
                ORDER,
                paid,
                amount,
                Instant.ofEpochSecond(second),
                "",
                null,
                "refund-" + ORDER + "-" + key,
                replacedAt));
        return reversals.getLast();
    }

    private Stream<String> text(Movement movement) {
        return TaxSplit.of(movement, reversals, order).stream()
                .map(it -> "%s %s %s"
                        .formatted(
                                it.rate(),
                                it.tax() == null ? null : it.tax().getAmount(),
                                it.gross().getAmount()));
    }

    private static TaxAmount row(String rate, Money tax, Money gross) {
        return new TaxAmount(ExactRate.parse(rate), gross.minus(tax), tax, gross);
    }

    private static Money eur(String amount) {
        return Money.parse("EUR " + amount);
    }
}
