package dev.warren.system.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The import quotes what it does not understand, and the user names the columns. */
class UnknownHeadersTest extends PriceFileFixture {

    @Test
    void every_line_above_the_header_is_quoted_in_full() throws IOException {
        String terms = "Our terms apply. ".repeat(20) + "Duty is extra";
        var quoted = List.of(
                "Passed over line 1, which is above the header: \"Trade list | for retailers\".",
                "Passed over line 3, which is above the header: \"%s\".".formatted(terms));

        read("Trade list;for retailers\n;\n%s\nsku;currency;amount\nJAM;EUR;4".formatted(terms));
        assertThat(notes).isEqualTo(quoted);

        notes.clear();
        read(new RawWorkbook()
                .row("Trade list", "for retailers")
                .row()
                .row(terms)
                .row("sku", "currency", "amount")
                .row("JAM", "EUR", 4));
        assertThat(notes).isEqualTo(quoted);
    }

    @Test
    void a_refusal_quotes_the_lines_that_were_not_recognized_as_a_header() {
        assertThatThrownBy(() -> read("Spring\n\nTuote;Hinta\nJAM;4"))
                .hasMessageContainingAll("line 1: \"Spring\"", "line 3: \"Tuote;Hinta\"", "--sku-column");
        assertThatThrownBy(() -> read(new RawWorkbook().row("SKU", "Hinta").row("JAM", 4)))
                .hasMessageContainingAll("line 1: \"SKU | Hinta\"", "--amount-column");
        assertThatThrownBy(() -> read("\n;;\n")).hasMessageContaining("the first 20 lines are empty");
    }

    @Test
    void named_columns_are_read_with_the_currency_in_brackets() throws IOException {
        List<String> expected = read("sku,currency,amount\nJAM,EUR,4.50");
        named = new NamedColumns("tuote", "Hinta,  uusi (EUR)");

        assertThat(read("\"Tuote\",\"Hinta, uusi (EUR)\"\nJAM,4.50")).isEqualTo(expected);
        assertThat(read(new RawWorkbook().row("Hinta,\nuusi (EUR)", "Tuote").row(4.5, "JAM")))
                .isEqualTo(expected);
    }

    @Test
    void a_named_column_wins_and_other_prices_are_only_listed() throws IOException {
        List<String> expected = read("sku;currency;amount;until\nJAM;EUR;5;2033-05-01");
        named = new NamedColumns(null, "Shelf");

        assertThat(read("SKU;Price;Shelf;Cost;Market;Currency;Valid through\nJAM;3 €;5;2 €;CAD;EUR;2033-05-01"))
                .isEqualTo(expected);
        assertThat(notes).contains("Ignored columns: \"Price\", \"Cost\", \"Market\".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RRP (USD)", "RRP in USD", "RRP $", "rrp_usd", "RRP (EUR) (USD)"})
    void a_named_heading_is_not_read_in_another_currency_than_it_states(String heading) {
        named = new NamedColumns(null, heading);
        currencyOption = "EUR";

        assertThatThrownBy(() -> read("SKU;%s\nJAM;4".formatted(heading))).hasMessageContaining("currency");
    }

    @Test
    void the_currency_option_does_not_override_a_column_of_codes_with_an_unknown_heading() {
        named = new NamedColumns("Tuote", "Hinta");
        currencyOption = "EUR";

        assertThatThrownBy(() -> read("Tuote;Hinta;Valuutta\nJAM;49;SEK"))
                .hasMessageContaining("\"Valuutta\" would be");
    }

    @Test
    void naming_only_the_skus_keeps_the_checks_of_other_columns() {
        named = new NamedColumns("Item", null);

        assertThatThrownBy(() -> read("Item;Price (EUR);Offer\nJAM;4;2033-05-01"))
                .hasMessageContaining("looks like dates");
    }

    @Test
    void a_named_column_must_exist_once_and_hold_one_value() {
        named = new NamedColumns("Code", "Shelf");
        assertThatThrownBy(() -> read("SKU;Price (EUR)\nJAM;4"))
                .hasMessageContainingAll("columns \"Code\" and \"Shelf\"", "line 1: \"SKU;Price (EUR)\"");
        assertThatThrownBy(() -> read("Code;Shelf;Shelf\nJAM;4 €;5 €")).hasMessageContaining("more than one column");
        assertThatThrownBy(() -> read("Code,Shelf,Name\nJAM,4,50,")).hasMessageContaining("may be one amount");

        named = new NamedColumns("Code", "code");
        assertThatThrownBy(() -> read("Code;Price (EUR)\n17;4")).hasMessageContaining("two different columns");
    }
}
