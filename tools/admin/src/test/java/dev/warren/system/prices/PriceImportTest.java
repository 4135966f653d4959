package dev.warren.system.prices;

import static dev.warren.orders.prices.PriceChanges.Missing.KEEP;
import static dev.warren.orders.prices.PriceChanges.Missing.REFUSE;
import static dev.warren.orders.prices.PriceChanges.Missing.REMOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ExactRate;
import dev.warren.orders.prices.Price;
import dev.warren.orders.prices.PriceChanges.Change;
import dev.warren.orders.prices.PriceChanges.Missing;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PriceImportTest {
    private static final Instant JANUARY = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant NOW = Instant.parse("2030-02-01T00:00:00Z");
    private static final Instant MARCH = Instant.parse("2030-03-01T00:00:00Z");
    private static final Instant APRIL = Instant.parse("2030-04-01T00:00:00Z");

    private static final Price EUROS = tea("EUR 10.00", null, null);
    private static final Price DOLLARS = tea("USD 12.00", null, null);
    private static final Price SALE = tea("EUR 8.00", MARCH, APRIL);

    @Test
    void a_file_that_lacks_a_currency_of_an_article_is_refused_until_the_user_chooses() {
        assertThatThrownBy(() -> after(EUROS, DOLLARS, REFUSE))
                .hasMessageContainingAll("PRICES_MISSING", "TEA at EUR 10.00", "--keep-missing", "--remove-missing");
        assertThat(after(EUROS, DOLLARS, KEEP)).containsExactlyInAnyOrder(EUROS, DOLLARS);
        assertThat(after(EUROS, DOLLARS, REMOVE)).containsExactly(DOLLARS);
    }

    @Test
    void a_file_with_only_a_sale_does_not_remove_the_regular_price_unasked() {
        assertThatThrownBy(() -> after(EUROS, SALE, REFUSE))
                .hasMessageContainingAll("EUR 10.00 until " + MARCH, "EUR 10.00 from " + APRIL);
        assertThat(after(EUROS, SALE, KEEP))
                .containsExactlyInAnyOrder(tea("EUR 10.00", null, MARCH), SALE, tea("EUR 10.00", APRIL, null));
        assertThat(after(EUROS, SALE, REMOVE)).containsExactly(SALE);
    }

    @Test
    void a_regular_price_does_not_replace_a_planned_sale_unasked() {
        List<Price> planned = after(EUROS, SALE, KEEP);

        for (var missing : List.of(REFUSE, KEEP)) {
            assertThatThrownBy(() -> changes(planned, List.of(EUROS), missing))
                    .hasMessageContainingAll("PRICES_MISSING", "EUR 8.00", "--remove-missing");
        }
        assertThat(changes(planned, List.of(EUROS), REMOVE).getFirst().after()).containsExactly(EUROS);
    }

    @Test
    void a_kept_sale_keeps_its_dates() {
        assertThat(after(SALE, DOLLARS, KEEP)).containsExactlyInAnyOrder(SALE, DOLLARS);
    }

    @Test
    void a_file_need_not_cover_the_past() {
        Price raised = tea("EUR 11.00", JANUARY, null);

        assertThat(after(EUROS, raised, REFUSE)).containsExactly(raised);
    }

    @Test
    void a_listed_free_price_can_be_imported_again_but_not_extended() {
        List<Price> giveaway = List.of(tea("EUR 0.00", MARCH, APRIL));

        assertThatNoException().isThrownBy(() -> PriceImport.requireNothingNewIsFree(giveaway, giveaway));
        assertThatThrownBy(() -> PriceImport.requireNothingNewIsFree(giveaway, List.of(tea("EUR 0.00", MARCH, null))))
                .hasMessageContaining("PRICES_FREE");
    }

    @Test
    void only_the_prices_that_change_are_reported() {
        var jam = new Price("JAM", Money.parse("EUR 4.00"), null, null);
        var mug = new Price("MUG", Money.parse("GBP 7.00"), null, null);

        var changes =
                changes(List.of(EUROS, DOLLARS, jam, mug), List.of(jam, DOLLARS, tea("EUR 11.00", null, null)), REFUSE);

        assertThat(changes).hasSize(1);
        assertThat(PriceImport.lines(changes.getFirst()))
                .containsExactly("Removed: TEA at EUR 10.00", "Added:   TEA at EUR 11.00");
    }

    @Test
    void a_file_without_names_or_rates_keeps_the_stored_ones() {
        Price named = EUROS.with("Tea", ExactRate.parse("0.07"));
        Price free = tea("EUR 0.00", null, null);

        assertThat(changes(List.of(named), List.of(EUROS), REFUSE)).isEmpty();
        assertThat(after(named, SALE, KEEP))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it).isEqualTo(it.with(named.name(), named.taxRate())));
        assertThatNoException()
                .isThrownBy(() -> PriceImport.requireNothingNewIsFree(List.of(free.with("Tea", null)), List.of(free)));
    }

    @Test
    void a_changed_rate_is_reported() {
        Price named = EUROS.with("Tea", ExactRate.parse("0.07"));

        var changes = changes(List.of(named), List.of(EUROS.with(null, ExactRate.ZERO)), REFUSE);

        assertThat(PriceImport.lines(changes.getFirst()))
                .containsExactly(
                        "Removed: TEA at EUR 10.00, named \"Tea\", with 7% tax",
                        "Added:   TEA at EUR 10.00, named \"Tea\", with 0% tax");
    }

    @Test
    void a_price_without_a_rate_cannot_replace_prices_with_different_ones() {
        List<Price> listed = List.of(
                tea("EUR 10.00", null, MARCH).with(null, ExactRate.parse("0.07")),
                tea("EUR 10.00", MARCH, null).with(null, ExactRate.parse("0.19")));

        assertThatThrownBy(() -> changes(listed, List.of(EUROS), REMOVE))
                .hasMessageContainingAll("PRICES_AMBIGUOUS", "0.07, 0.19", "tax_rate");
    }

    @Test
    void a_price_needs_a_rate_if_the_list_or_the_file_has_one_in_its_currency() {
        Price jam = new Price("JAM", Money.parse("EUR 4.00"), null, null, null, ExactRate.parse("0.07"));

        assertThatThrownBy(() -> inTaxedEuros(List.of(), EUROS, DOLLARS))
                .hasMessageContainingAll("TAX_RATE_REQUIRED", "TEA at EUR 10.00", "tax_rate")
                .hasMessageNotContaining("USD");
        assertThatThrownBy(() -> changes(List.of(EUROS), List.of(EUROS, jam), REFUSE))
                .hasMessageContainingAll("TAX_RATE_REQUIRED", "TEA at EUR 10.00");
        assertThat(inTaxedEuros(List.of(), EUROS.with(null, ExactRate.ZERO), DOLLARS))
                .hasSize(1);
        assertThat(inTaxedEuros(List.of(SALE.with(null, jam.taxRate())), EUROS)).hasSize(1);
    }

    @Test
    void a_price_that_is_past_kept_or_only_repeated_needs_no_rate() {
        Price past = tea("EUR 9.00", null, JANUARY);

        assertThat(inTaxedEuros(List.of(), past)).hasSize(1);
        assertThat(inTaxedEuros(List.of(EUROS), DOLLARS).getFirst().after()).contains(EUROS);
        assertThat(inTaxedEuros(List.of(EUROS), EUROS)).isEmpty();
        assertThat(changes(List.of(), List.of(past.with(null, ExactRate.ZERO), SALE), REFUSE))
                .hasSize(1);
    }

    private static List<Change> inTaxedEuros(List<Price> listed, Price... file) {
        return PriceImport.changes(listed, Set.of(CurrencyUnit.EUR), List.of(file), KEEP, NOW);
    }

    private static List<Change> changes(List<Price> listed, List<Price> file, Missing missing) {
        return PriceImport.changes(listed, Set.of(), file, missing, NOW);
    }

    private static List<Price> after(Price listed, Price imported, Missing missing) {
        return changes(List.of(listed), List.of(imported), missing).getFirst().after();
    }

    private static Price tea(String amount, @Nullable Instant from, @Nullable Instant until) {
        return new Price("TEA", Money.parse(amount), from, until);
    }
}
