package dev.warren.orders.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TotalsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7                      | EUR 7
            250000                 | KRW 250000
            250,000                | KRW 250000
            ¥250.000               | JPY 250000
            250 000                | EUR 250000
            2.500.000              | IDR 2500000
            2,50,000.75            | INR 250000.75
            chf1'250.50            | CHF 1250.50
            1,250                  | BHD 1.250
            1.250,5 €              | EUR 1250.50
            999,999,999,999,999.99 | USD 999999999999999.99
            """)
    void a_total_of_any_size_is_recognized(String typed, String total) {
        assertThat(Totals.of(typed)).contains(Money.parse(total));
    }

    @Test
    void three_digits_after_a_separator_are_not_cents() {
        assertThat(Totals.of("5,000 eur")).containsExactly(Money.parse("EUR 5000"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.2.3", "5 cups", "5 xyz", "5.50 jpy", "99999999999999999999999"})
    void other_texts_are_no_total(String typed) {
        assertThat(Totals.of(typed)).isEmpty();
    }
}
