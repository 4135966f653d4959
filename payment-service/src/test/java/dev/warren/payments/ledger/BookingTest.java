package dev.warren.payments.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.TaxAmount;
import dev.warren.fixtures.TestSeed;
import dev.warren.payments.Fixtures;
import dev.warren.payments.ledger.Movement.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The order has 10.70 at 7 %, 23.80 at 19 % and 5.50 without a rate. Return 1 is one of two units at 19 %. */
class BookingTest {

    private static final UUID ORDER = Fixtures.ORDER.value();
    private static final Account ACCOUNT = new Account(ORDER, ORDER, "pi_1", null);
    private static final List<Units> MUG = List.of(new Units(2, "MUG", 1));

    private Money paid = eur("40.00");
    private @Nullable OfOrder order = new OfOrder(
            ORDER,
            null,
            "DE",
            List.of(row("0.07", eur("0.70"), eur("10.70")), row("0.19", eur("3.80"), eur("23.80"))),
            List.of(new OfReturn(1, List.of(eur("0"), eur("11.90"), eur("0")), List.of(eur("0"), eur("1.90")))));
    private final Map<String, Movement> outflows = new LinkedHashMap<>();
    private final List<Entry> ledger = new ArrayList<>();
    private Instant now = Fixtures.START;

    @Test
    void a_sale_has_the_taxes_of_its_order_and_a_rest() {
        assertThat(book()).containsExactly("+0.07 0.70 10.70", "+0.19 3.80 23.80", "+rest 5.50");
        assertThat(book()).isEmpty();
    }

    @Test
    void the_tax_of_an_unknown_order_stays_empty() {
        OfOrder known = order;
        order = null;
        assertThat(book()).containsExactly("+rest 40.00");

        order = known;
        assertThat(refund("return-1-1", "11.90")).containsExactly("-rest 11.90");
    }

    @Test
    void a_refund_by_amount_is_spread_over_all_rates_even_if_the_order_was_lost_since() {
        book();
        order = null;

        assertThat(refund("1", "20.00")).containsExactly("-0.07 0.35 5.35", "-0.19 1.90 11.90", "-rest 2.75");
    }

    @Test
    void a_return_has_the_rate_of_its_units_and_a_later_cancellation_has_what_remains() {
        book();

        assertThat(refund("return-1-1", "11.90")).containsExactly("-0.19 1.90 11.90");
        assertThat(refund("2", "28.10")).containsExactly("-0.07 0.70 10.70", "-0.19 1.90 11.90", "-rest 5.50");
        assertThat(ledger).map(Entry::units).containsExactly(List.of(), MUG, List.of());
    }

    @Test
    void a_return_has_exactly_the_added_tax_that_it_refunded() {
        paid = eur("326.63");
        var oneOfThree = new OfReturn(1, List.of(eur("108.87"), eur("0")), List.of(eur("8.87")));
        order = new OfOrder(ORDER, null, "US", List.of(row("0.08875", eur("26.63"), paid)), List.of(oneOfThree));
        book();

        assertThat(refund("return-1-1", "108.87")).containsExactly("-0.08875 8.87 108.87");
        assertThat(refund("2", "217.76")).containsExactly("-0.08875 17.76 217.76");
    }

    @Test
    void a_return_takes_from_other_rates_what_an_earlier_refund_has_taken_from_its_own() {
        refund("1", "24.00");

        assertThat(refund("return-1-1", "11.90")).containsExactly("-0.07 0.10 1.57", "-0.19 1.52 9.52", "-rest 0.81");
    }

    @Test
    void a_failed_refund_is_reversed_and_its_retry_has_the_rate_and_the_units_of_the_return() {
        refund("return-1-1", "11.90");

        assertThat(change("return-1-1", "FAILED")).containsExactly("+0.19 1.90 11.90");
        mark("return-1-1", "REPLACED");
        put(Type.REFUND, "retry-2", eur("11.90"), "FAILED");
        assertThat(book()).isEmpty();
        mark("retry-2", "REPLACED");
        assertThat(refund("retry-3", "11.90")).containsExactly("-0.19 1.90 11.90");

        assertThat(ledger.getLast().units()).isEqualTo(MUG);
    }

    @Test
    void a_pending_refund_is_booked_once_and_a_late_reading_does_not_revive_it() {
        book();
        put(Type.REFUND, "return-1-1", eur("11.90"), "ASKED");
        assertThat(book()).isEmpty();

        assertThat(change("return-1-1", "PENDING")).hasSize(1);
        assertThat(change("return-1-1", "SUCCEEDED")).isEmpty();
        assertThat(change("return-1-1", "CANCELLED")).hasSize(1);
        assertThat(change("return-1-1", "SUCCEEDED")).isEmpty();
        assertThat(ledger).map(Entry::status).containsExactly("CAPTURED", "PENDING", "CANCELLED");
    }

    @Test
    void a_repayment_stands_if_the_provider_pays_after_all() {
        book();
        put(Type.REPAYMENT, "return-1-1", eur("11.90"), "REPAID");
        book();

        assertThat(refund("return-1-1", "11.90")).containsExactly("-0.19 1.90 11.90");
    }

    @Test
    void a_chargeback_after_a_refund_reverses_no_tax_twice_and_can_be_reversed_and_lost_again() {
        refund("return-1-1", "11.90");

        assertThat(chargeback()).containsExactly("-0.07 0.70 10.70", "-0.19 1.90 11.90", "-rest 17.40");
        outflows.remove("du_1");
        assertThat(book()).containsExactly("+0.07 0.70 10.70", "+0.19 1.90 11.90", "+rest 17.40");
        assertThat(chargeback()).hasSize(3);
    }

    @Test
    void a_refund_that_fails_after_a_whole_chargeback_brings_no_tax_back() {
        refund("return-1-1", "11.90");
        chargeback();

        assertThat(change("return-1-1", "FAILED")).containsExactly("+rest 11.90");
    }

    @Test
    void whatever_goes_back_or_is_reversed_a_payment_that_went_back_in_full_adds_up_to_zero_at_every_rate() {
        long first = TestSeed.of(BookingTest.class, 0);
        for (long seed = first; seed < first + 300; seed++) {
            new BookingTest().refundEverything(seed);
        }
    }

    private void refundEverything(long seed) {
        var random = new Random(seed);
        var currency = CurrencyUnit.of(List.of("JPY", "EUR", "KWD").get((int) Math.floorMod(seed, 3L)));
        anyOrder(random, currency);
        for (int step = 0; step < 12; step++) {
            String key = List.of("return-1-" + step, "du_" + step, "" + step).get(random.nextInt(3));
            if (random.nextInt(3) == 0 && !outflows.isEmpty()) {
                undo(List.copyOf(outflows.keySet()).get(random.nextInt(outflows.size())));
            } else {
                Money amount = Money.ofMinor(currency, 1 + random.nextLong(paid.getAmountMinorLong() / 2 + 1));
                put(key.startsWith("du_") ? Type.CHARGEBACK : Type.REFUND, key, amount, "PENDING");
            }
            book();
            assertThat(Money.total(ledger.stream().map(Entry::amount).toList()))
                    .as("seed %s", seed)
                    .isEqualTo(left());
        }
        while (left().isNegative()) {
            undo(List.copyOf(outflows.keySet()).get(random.nextInt(outflows.size())));
            book();
        }
        if (left().isPositive()) {
            put(Type.REFUND, "rest", left(), "PENDING");
            book();
        }

        assertThat(ledger)
                .as("seed %s", seed)
                .flatMap(Entry::parts)
                .allMatch(it -> it.tax().isPositiveOrZero() && !it.tax().isGreaterThan(it.gross()));
        for (Part row : ledger.getFirst().parts()) {
            assertThat(List.of(balance(row, Part::tax), balance(row, Part::gross)))
                    .as("seed %s", seed)
                    .allMatch(Money::isZero);
        }
    }

    /** Two of its rows have one rate, as included and as added tax. */
    private void anyOrder(Random random, CurrencyUnit currency) {
        long most = random.nextBoolean() ? 20 : 100_000_000_000_000_000L;
        var taxes = new ArrayList<TaxAmount>();
        var returned = new ArrayList<Money>();
        var returnedTax = new ArrayList<Money>();
        for (String rate : List.of("0.07", "0.07", "0.08875").subList(0, random.nextInt(4))) {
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
    }

    private void undo(String key) {
        if (outflows.get(key).type() == Type.CHARGEBACK) {
            outflows.remove(key);
        } else {
            mark(key, "FAILED");
        }
    }

    private Money left() {
        return paid.minus(outflows.values().stream()
                .filter(Movement::hasMovedMoney)
                .map(Movement::amount)
                .toList());
    }

    private Money balance(Part row, Function<Part, Money> amount) {
        return Money.total(ledger.stream()
                .flatMap(entry -> entry.parts().stream()
                        .filter(it -> it.row() == row.row())
                        .map(it -> amount.apply(it).multipliedBy(entry.isIncoming() ? 1 : -1)))
                .toList());
    }

    private List<String> refund(String key, String amount) {
        put(Type.REFUND, key, eur(amount), "SUCCEEDED");
        return book();
    }

    private List<String> chargeback() {
        put(Type.CHARGEBACK, "du_1", paid, "LOST");
        return book();
    }

    private List<String> change(String key, String status) {
        mark(key, status);
        return book();
    }

    private void put(Type type, String key, Money amount, String status) {
        String whole = "refund-" + ORDER + "-" + key;
        outflows.put(key, new Movement(ORDER, type, whole, amount, now, status, null, null, null));
    }

    private void mark(String key, String status) {
        Movement it = outflows.get(key);
        Instant replacedAt = status.equals("REPLACED") ? now : null;
        outflows.put(
                key, new Movement(ORDER, it.type(), it.key(), it.amount(), it.time(), status, null, null, replacedAt));
    }

    /** Books the present state, lets a second pass, and returns the parts of the new entries. */
    private List<String> book() {
        Movement sale = Snapshot.sale(ACCOUNT, paid, Fixtures.START);
        var snapshot = new Snapshot(ACCOUNT, now, sale, List.copyOf(outflows.values()), Map.of(1, MUG));
        List<Entry> added = Booking.of(ledger, snapshot, order);
        assertThat(added).allMatch(it -> now.equals(it.time()));
        ledger.addAll(added);
        now = now.plusSeconds(1);
        return added.stream()
                .flatMap(entry -> entry.parts().stream().map(it -> (entry.isIncoming() ? "+" : "-") + text(it)))
                .toList();
    }

    private static String text(Part part) {
        return (part.isTaxKnown() ? part.rate() + " " + part.tax().getAmount() : "rest") + " "
                + part.gross().getAmount();
    }

    private static TaxAmount row(String rate, Money tax, Money gross) {
        return new TaxAmount(ExactRate.parse(rate), gross.minus(tax), tax, gross);
    }

    private static Money eur(String amount) {
        return Money.parse("EUR " + amount);
    }
}
