package dev.warren.system.prices;

import static dev.warren.system.prices.RawWorkbook.Value.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.system.prices.RawWorkbook.Value;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OrdinarySheetsTest extends PriceFileFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Viscosity       | 0.75   | 2.25
            Viscosity       | 18.5   | 310.25
            Paksuus (mm)    | 18.5   | 29.9
            Lifetime (h)    | 50000  | 45000
            Gewicht netto   | 0,45   | 1,2
            Photo           | p1.jpg | p2.jpg
            Amount in stock | 12     | 7
            Thread size     | 1/2    | 3/4
            """)
    void an_unrelated_column_is_reported_and_ignored(String heading, String first, String second) throws IOException {
        assertThat(read("SKU;Price (€);%s\nMUG;19.90;%s\nPOT;35;%s".formatted(heading, first, second)))
                .hasSize(2);
        assertThat(notes).contains("Ignored columns: \"%s\".".formatted(heading));
    }

    @ParameterizedTest
    @ValueSource(strings = {"General", "0.00"})
    void numbers_near_the_prices_may_be_other_prices(String format) {
        var sheet = new RawWorkbook().row("SKU", "Price (€)", "Brutto").row("MUG", 10, number(11.9, format));

        assertThatThrownBy(() -> read(sheet)).hasMessageContaining("looks like prices");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false"})
    void a_strict_workbook_and_its_dates_are_read(boolean isStrict, boolean countsFrom1904) throws IOException {
        var sheet = new RawWorkbook()
                .row("SKU", "Preis in €", "From", "Until", "Pickup")
                .row(
                        "KÄSE",
                        number(4.5, "0.00"),
                        new Value("d", "2033-05-01T09:30:00.000", "d.m.yy h:mm", ""),
                        new Value("d", "2033-05-02", "d.m.yy", "C2+1"),
                        new Value("d", "12:30:00", "h:mm", ""))
                .replace("<workbookPr/>", "<workbookPr date1904=\"%s\"/>".formatted(countsFrom1904 ? 1 : 0));

        assertThat(read(isStrict ? sheet.strict() : sheet))
                .containsExactly("KÄSE at EUR 4.50 from 2033-05-01T09:30:00Z until 2033-05-03T00:00:00Z");
    }

    @Test
    void a_strict_date_is_neither_a_sku_nor_empty_if_it_has_no_day() {
        var sheet = new RawWorkbook()
                .row("SKU", "Price (€)", "Until")
                .row(new Value("d", "2033-03-04", "d-mmm", ""), 4)
                .row("MUG", 4, new Value("d", "12:30:00", "h:mm", "H7"))
                .strict();

        assertThatThrownBy(() -> read(sheet)).hasMessageContainingAll("(cell A2)", "(cell C3)");
    }

    @Test
    void letters_in_literal_text_do_not_make_a_date() throws IOException {
        assertThat(read(new RawWorkbook().row("SKU", "Price (€)").row(number(7, "\"SM-\"000"), 4)))
                .containsExactly("SM-007 at EUR 4.00");
    }
}
