package dev.warren.system.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A condition that changes the prices is never dropped. */
class TermsTest extends PriceFileFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Valid from 1 March 2027 to 2 March 2027 | from and until
            Angebot gültig bis 02.03.2027           | from and until
            Sale 11/26/27                           | from and until
            Sale 26/11 - 27/11                      | from and until
            Black Friday 26.11.2027                 | from and until
            Tea days 26.11.2027 - 29.11.2027        | from and until
            Special offers March 2027               | from and until
            Offer ends Sunday                       | from and until
            Only until Easter                       | from and until
            All prices exclude VAT                  | tax is not included
            Prices do not include sales tax         | tax is not included
            Alle Preise zzgl. 19% MwSt.             | tax is not included
            VAT not included                        | tax is not included
            Prices per 100 pieces                   | scale
            Amounts in thousands                    | scale
            """)
    void a_condition_is_refused_as_a_title_a_heading_and_a_footnote(String terms, String cause) {
        for (String layout : new String[] {
            "%s\nSKU;Price (EUR)\nTEA;12.50", "SKU;Price (EUR)\n%s\nTEA;12.50", "SKU;Price (EUR)\nTEA;12.50\n%s"
        }) {
            assertThatThrownBy(() -> read(layout.formatted(terms))).hasMessageContainingAll(terms, cause);
        }
        assertThatThrownBy(() -> read(
                        new RawWorkbook().row(terms).row("SKU", "Price (EUR)").row("TEA", 12.5)))
                .hasMessageContainingAll("line 1", terms, cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "January sale",
                "Flash sale 24 hours only",
                "Weekend sale Sat 9 - Sun 10",
                "Valid for January 2027",
                "Black Friday 26.11.2027",
                "Valid from 26 Nov",
                "Sale 25 to 26 Nov",
                "Aktion 25. bis 26.11."
            })
    void a_period_is_refused_unless_every_price_has_a_start_and_an_end(String period) throws IOException {
        for (String layout : new String[] {"%s\nSKU;Price (EUR);From;Until\n", "SKU;Price (EUR);From;Until\n%s\n"}) {
            String above = layout.formatted(period);
            for (String dates : new String[] {";", "2027-11-26;", ";2027-11-26"}) {
                assertThatThrownBy(() -> read(above + "TEA;12.50;" + dates)).hasMessageContaining("from and until");
            }
            assertThat(read(above + "TEA;12.50;2027-11-26;2027-11-26"))
                    .containsExactly("TEA at EUR 12.50 from 2027-11-26T00:00:00Z until 2027-11-27T00:00:00Z");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Tea day 26.11.2027;Exported 2027-01-05",
                "Updated prices for tea day 26.11.2027",
                "Tea day 26.11.2027 (updated)"
            })
    void a_word_such_as_exported_excuses_no_other_date_in_a_title(String title) {
        assertThatThrownBy(() -> read(title + "\nSKU;Price (EUR)\nTEA;12.50")).hasMessageContaining("from and until");
    }

    @Test
    void a_period_without_a_start_needs_only_its_end() throws IOException {
        assertThat(read("Valid until 26 Nov 2027\nSKU;Price (EUR);Until\nTEA;12.50;2027-11-26"))
                .containsExactly("TEA at EUR 12.50 until 2027-11-27T00:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Price list 2027",
                "Price list January 2027",
                "Pipes from 1/2 to 5/16",
                "Exported 2027-01-05",
                "Stand: 05.01.2027",
                "Created 2026-03-01, updated by sales on 2027-01-05",
                "All prices include VAT",
                "Valid until further notice",
                "Prices per piece"
            })
    void a_title_that_changes_no_price_is_passed_over(String title) throws IOException {
        assertThat(read(title + "\nSKU;Price (EUR)\nTEA;12.50")).containsExactly("TEA at EUR 12.50");
    }

    @Test
    void naming_the_amounts_drops_no_dates() {
        named = new NamedColumns(null, "Sale price");
        assertThatThrownBy(() -> read("SKU;Currency;Sale price;Offer\nJAM;EUR;4;3\nTEA;EUR;9;2027-03-02"))
                .hasMessageContainingAll("\"Offer\"", "looks like dates");

        named = new NamedColumns(null, "Price until 02.03.2027");
        assertThatThrownBy(() -> read("SKU;Currency;Price until 02.03.2027\nTEA;EUR;9"))
                .hasMessageContaining("from and until");
    }
}
