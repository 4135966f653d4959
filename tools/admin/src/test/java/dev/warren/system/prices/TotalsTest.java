package dev.warren.system.prices;

import static dev.warren.system.prices.RawWorkbook.Value.formula;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.orders.prices.Price;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TotalsTest extends PriceFileFixture {
    private static final String CSV = "Name;SKU;Price (€);Currency\nMug;MUG;4,50\nPot;POT;9\n";
    private static final List<String> ARTICLES = List.of("MUG at EUR 4.50", "POT at EUR 9.00");

    private static RawWorkbook sheet() {
        return new RawWorkbook().row("SKU", "Price (€)").row("MUG", 4.5).row("POT", 9);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ";Total;13,50;EUR",
                ";Summe:;270",
                ";Grand total;",
                ";Average;6,75",
                ";Kitchen total;13,51",
                "Gesamt;;99",
                ";;13,50"
            })
    void a_total_is_reported_and_passed_over(String row) throws IOException {
        assertThat(read(CSV + row)).isEqualTo(ARTICLES);
        assertThat(notes).anyMatch(it -> it.startsWith("Passed over line 4"));
    }

    @Test
    void each_section_can_have_a_total() throws IOException {
        assertThat(read(CSV + ";Total kitchen;13,50\n;JAM;3\n;TEA;5\n;Total food;8\n;Total all;21,50"))
                .hasSize(4);
        assertThat(contents.passedOver()).contains("Total food");
    }

    @Test
    void a_formula_shows_a_total_that_has_no_label() throws IOException {
        assertThat(read(sheet().row("", formula("SUBTOTAL(109,Prices[Price])", 4.5, "0.00"))))
                .isEqualTo(ARTICLES);
    }

    @ParameterizedTest
    @ValueSource(strings = {";Total Care;7", ";TOTAL-5W30;13,50", "Total;OIL;12,50", ";'SUM;13,50"})
    void an_article_can_resemble_a_total(String row) throws IOException {
        assertThat(read(CSV + row)).hasSize(3);
    }

    @Test
    void a_last_row_that_adds_up_is_reported() throws IOException {
        assertThat(read(sheet().row("SET", formula("B2+B3", 13.5, "0.00")))).hasSize(3);
        assertThat(notes).contains("Reading line 4 as an article, although its price is the sum of those above it.");
    }

    @Test
    void a_row_that_can_be_either_is_refused() {
        assertThatThrownBy(() -> read(sheet().row("Yhteensä", formula("SUM(B2:B3)", 13.5, "0.00"))))
                .hasMessageContaining("line 4: \"Yhteensä\" may be a total or an article");
        assertThatThrownBy(() -> read(CSV + "Total;OIL;13,50")).hasMessageContaining("both a SKU and the label");
        assertThatThrownBy(() -> read(CSV + ";SUM;7;EUR")).hasMessageContaining("put an apostrophe before the SKU");
        assertThatThrownBy(() -> read("SKU;Price (€)\nTotal Care S;7\nTotal Care L;7"))
                .hasMessageContaining("line 3");
    }

    @Test
    void an_exported_article_is_never_a_total() throws IOException {
        var prices = Stream.of("A", "A total", "TOTAL", "Total ", "Total;=1")
                .map(it -> new Price(it, Money.parse("EUR 2"), null, null))
                .toList();
        var exported = new StringBuilder();
        PriceFile.write(prices, ZoneOffset.UTC, exported);

        read(exported.toString());

        assertThat(contents.prices()).isEqualTo(prices);
    }
}
