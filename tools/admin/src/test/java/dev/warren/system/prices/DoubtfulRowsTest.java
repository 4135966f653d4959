package dev.warren.system.prices;

import static dev.warren.system.prices.RawWorkbook.Value.formula;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DoubtfulRowsTest extends PriceFileFixture {

    private static String lines(String rows) {
        return rows.replace(" / ", "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Price (€)   | X;1 / Total x;1 / Y;2                             | line 3
            Price (€)   | Total pots;9 / X;4 / Y;5                          | line 2
            Price (€)   | X;4 / Y;5 / Total pots;11                         | line 4
            Price (€)   | X;4 / Y;8 / Average pot;6                         | line 4
            Price (€)   | X;4 / Y;5 / Total items;2                         | line 4
            Price (€)   | X;4 / SUM;6 / Y;5                                 | line 3
            Price       | X;4 € / Y;5 € / Z;£20 / Sum Up;9 € / Sum Up;£8    | line 5
            Price       | X;4 € / Y;£5 / Sum Up;9 €                         | line 4
            Price (€)   | X;4 / Y;5 / Sum Up;9;2033-01-01                   | line 4
            """)
    void a_label_without_certainty_is_refused(String heading, String rows, String line) {
        assertThatThrownBy(() -> read(lines("SKU;%s;From / %s".formatted(heading, rows))))
                .hasMessageContainingAll(line + ": ", "may be a total or an article");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Price (€)   | W;1 / X;2 / Total a;3 / Y;2 / * new / Z;4 / Total b;6 / Total gross;99 | 4
            Price       | X;4 € / X;£3 / Y;5 € / Y;£4 / Total EUR;9 € / Total GBP;£7            | 4
            Price (BHD) | X;0.5 / Y;1.125 / Total pots;1.625                                     | 2
            Price (€)   | X;4 / Y;5 / Töpfe Ergebnis;9 / Z;1 / Gesamtwert;10                     | 3
            """)
    void a_label_with_its_sum_is_a_total(String heading, String rows, int articles) throws IOException {
        assertThat(read(lines("SKU;%s / %s".formatted(heading, rows)))).hasSize(articles);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUBTOTAL(109,B2:B3)", "AVERAGE(B2:B3)", "SUM(B2:B3)*1.24"})
    void a_formula_over_the_column_is_refused_under_an_unknown_label(String formula) {
        var sheet = new RawWorkbook().row("SKU", "Price (€)").row("X", 4).row("Y", 5);

        assertThatThrownBy(() -> read(sheet.row("Razem", formula(formula, 4.5, "0.00"))))
                .hasMessageContaining("line 4: \"Razem\" may be a total");
    }

    @Test
    void an_article_with_one_sign_of_a_total_is_named() throws IOException {
        assertThat(read(lines("SKU;Price (€) / X;4 / Y;5 / Razem;9 / Total Gym;2")))
                .hasSize(4);
        assertThat(notes).anyMatch(it -> it.startsWith("Reading line 4")).anyMatch(it -> it.contains("Total Gym"));
    }

    @Test
    void an_export_without_apostrophes_is_imported_whole() throws IOException {
        assertThat(
                        read(
                                lines(
                                        "sku,currency,amount,from,until / A,GBP,1.00,, / B,GBP,2.00,, / \"Sum Up\",GBP,3.00,, / TOTAL,GBP,6.00,,")))
                .hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {";CHF 7", ";9 €;2033-01-01", "Z;£1 / ;9 €"})
    void a_row_that_may_continue_an_article_is_refused(String row) {
        assertThatThrownBy(() -> read(lines("SKU;Price;From / X;4 € / Y;5 € / " + row)))
                .hasMessageContaining("sku must be given in every row");
    }

    @Test
    void a_sku_without_a_price_is_remembered_as_it_would_be_imported() throws IOException {
        read(lines("SKU;Price (€) / X;4 / '=A1 / TEA  POT / 'Sum Up"));

        assertThat(contents.passedOver()).contains("=A1", "TEA  POT", "Sum Up");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SKU;Price (грн) / X;4                           | the text above says "грн"
            SKU;Price (元) / X;4                            | currency must be 元
            Prices in CHF / SKU;Price / X;4                 | the text above says "CHF"
            SKU;Price (€) / X;4 / Export, in dollars / Y;5  | line 4: currency would be EUR
            SKU;Price / X;4 / ;GBP / Y;5                    | line 4: currency would be EUR
            SKU;Price (€) / X;4 / ;Price (лв) / Y;5         | line 4: currency would be EUR
            SKU;Price (€) / X;4 / USD, from EUR / Y;5       | line 4: currency would be EUR
            SKU;Price;W. / X;4;chf                          | looks like currencies
            SKU;Price;W. / X;4;$                            | looks like currencies
            SKU;Price/pen / X;4                             | no header
            SKU;PRICE/CUP / X;4                             | no header
            SKU;Price;NOK / X;4;47                          | looks like prices
            SKU;Price;Stock lot / X;4;3.50                  | looks like prices
            SKU;Price;Qty 10+ / X;4;3.50                    | looks like prices
            SKU;Price;Frankreich / X;4;4.50                 | looks like prices
            """)
    void a_currency_or_price_that_the_file_states_is_not_overruled(String rows, String message) {
        currencyOption = "EUR";

        assertThatThrownBy(() -> read(lines(rows))).hasMessageContaining(message);
    }

    @Test
    void ordinary_words_name_no_currency_and_no_price() throws IOException {
        assertThat(
                        read(
                                lines(
                                        "SKU;Price (€);Nettogewicht;Length (ft);Größe / TOP SELLERS / X;4;3.5;3.5;3.5 / Gifts in all sizes, from 5 € / Y;5 / 1 € is 1.1 USD")))
                .hasSize(2);
    }
}
