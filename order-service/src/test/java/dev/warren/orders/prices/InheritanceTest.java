package dev.warren.orders.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ExactRate;
import java.time.Instant;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class InheritanceTest {
    private static final Instant JANUARY = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant NOW = Instant.parse("2030-02-01T00:00:00Z");
    private static final Instant MARCH = Instant.parse("2030-03-01T00:00:00Z");
    private static final ExactRate OLD = ExactRate.parse("0.16");
    private static final ExactRate NEW = ExactRate.parse("0.19");

    private static final Price EUROS = tea("EUR", null, null);
    private static final Price PAST = tea("EUR", null, JANUARY).with("Tea", OLD);
    private static final Price CURRENT = tea("EUR", JANUARY, null).with("Green tea", NEW);

    @Test
    void a_stated_name_or_rate_replaces_the_stored_one_and_the_other_is_kept() {
        assertThat(complete(EUROS.with("Sencha", null), CURRENT)).isEqualTo(EUROS.with("Sencha", NEW));
        assertThat(complete(EUROS.with(null, ExactRate.ZERO), CURRENT))
                .isEqualTo(EUROS.with("Green tea", ExactRate.ZERO));
    }

    @Test
    void the_same_periods_keep_their_own_rates_even_if_they_are_past_or_unknown() {
        Price dollars = tea("USD", null, null);

        for (Price price : List.of(PAST, CURRENT, dollars)) {
            assertThat(complete(price.with(null, null), PAST, CURRENT, dollars)).isEqualTo(price);
        }
    }

    @Test
    void a_past_rate_does_not_count_against_the_current_one() {
        assertThat(complete(EUROS, PAST, CURRENT)).isEqualTo(EUROS.with("Green tea", NEW));
    }

    @Test
    void a_new_currency_inherits_the_name_but_no_rate() {
        Price francs = tea("CHF", null, null);

        assertThat(complete(francs, CURRENT)).isEqualTo(francs.with("Green tea", null));
        assertThat(complete(francs, CURRENT, tea("USD", null, null)).taxRate()).isNull();
    }

    @Test
    void a_price_that_spans_a_planned_change_must_state_its_rate_and_gets_the_latest_name() {
        Price before = tea("EUR", null, MARCH).with("Tea", OLD);
        Price after = tea("EUR", MARCH, null).with("Green tea", NEW);

        assertThatThrownBy(() -> complete(EUROS, after, before)).hasMessageContainingAll("TEA", "0.16, 0.19");
        assertThat(complete(EUROS.with(null, NEW), after, before).name()).isEqualTo("Green tea");
    }

    private static Price complete(Price price, Price... stored) {
        return Inheritance.complete(price, List.of(stored), NOW);
    }

    private static Price tea(String currency, Instant from, Instant until) {
        return new Price("TEA", Money.parse(currency + " 10.00"), from, until);
    }
}
