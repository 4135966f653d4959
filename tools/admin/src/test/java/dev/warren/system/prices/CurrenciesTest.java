package dev.warren.system.prices;

import static dev.warren.system.prices.RawWorkbook.Value.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CurrenciesTest extends PriceFileFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Prix TTC en €        | 4       |     | EUR
            Preis in Euro        | 4       |     | EUR
            Preis/€              | 4       |     | EUR
            £ Price              | 4       |     | GBP
            USD price            | $4      |     | USD
            Price (€, incl. VAT) | 4       |     | EUR
            Price [zł]           | 4       |     | PLN
            Price (US$)          | 4       |     | USD
            Price ($)            | 4       | CAD | CAD
            Price ($)            | 4 AUD   |     | AUD
            Price in £           | 4       | EGP | EGP
            Price                | 4,00 €  |     | EUR
            Price                | CHF 4.– |     | CHF
            Price                | 4 kr.   | dkk | DKK
            Price                | 4       | SEK | SEK
            """)
    void the_currency_comes_from_the_heading_the_amount_or_the_option(
            String heading, String amount, String option, String code) throws IOException {
        currencyOption = option;

        assertThat(read("SKU;%s\nMUG;%s".formatted(heading, amount))).containsExactly("MUG at %s 4.00".formatted(code));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Price              | 4     |      | but was missing. Give the code in a currency column or with --currency
            Price ($)          | 4     |      | but was "$". Give the code
            Price              | ¥4    |      | but was "¥". Give the code
            Price              | 4 pen |      | but was "pen". Give the code
            Top price          | 4     |      | no header
            Price              | $4    | EUR  | amount must be in EUR
            Price (€)          | £4    |      | amount must be in EUR
            Price ($);Currency | 4;EUR |      | currency must be $, as in the heading
            Price;Currency     | 4;xyz | EUR  | currency must be a code, or a sign of EUR
            Price (€)          | 4     | USD  | --currency is USD, but every price has another currency
            Price              | 4     | US   | --currency must be a code
            Price;Waluta       | 4;PLN | EUR  | looks like currencies
            """)
    void a_missing_ambiguous_or_contradicted_currency_is_refused(
            String headings, String cells, String option, String message) {
        currencyOption = option;

        assertThatThrownBy(() -> read("SKU;%s\nMUG;%s".formatted(headings, cells)))
                .hasMessageContaining(message);
    }

    @Test
    void each_cell_has_the_currency_of_its_format_and_the_option_decides_the_rest() throws IOException {
        var sheet = new RawWorkbook()
                .row("SKU", "Price")
                .row("MUG", number(4, "#,##0.00\\ [$€-40C]"))
                .row("MUG", number(5, "[$£-809]#,##0.00"))
                .row("MUG", number(7, "\"$\"#,##0.00"));

        assertThatThrownBy(() -> read(sheet)).hasMessageContainingAll("line 4", "--currency");
        currencyOption = "NZD";
        assertThat(read(sheet)).containsExactly("MUG at EUR 4.00", "MUG at GBP 5.00", "MUG at NZD 7.00");
    }
}
