package dev.warren.system.prices;

import static dev.warren.system.prices.RawWorkbook.Value.formula;
import static dev.warren.system.prices.RawWorkbook.Value.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.system.prices.RawWorkbook.Value;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MissingPricesTest extends PriceFileFixture {

    private static RawWorkbook mugAt(Value amount) {
        return new RawWorkbook()
                .row("SKU", "Currency", "Price")
                .row("POT", "EUR", 9)
                .row("MUG", "EUR", amount);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0.00;;", "#", "#,###", "0.00;0.00;\"on request\"", "[=0]\"–\";0.00", "0 €;-0 €;\\- €", ";;;"})
    void a_zero_that_is_not_shown_is_no_price(String format) {
        assertThatThrownBy(() -> read(mugAt(formula("H7", 0, format))))
                .hasMessageContainingAll("line 3: amount must be a price but shows", "(cell C3)");
    }

    @Test
    void a_sheet_can_hide_its_zeros() {
        var sheet = mugAt(number(0, "0.00"))
                .replace("<sheetData>", "<sheetViews><sheetView showZeros=\"0\"/></sheetViews><sheetData>");

        assertThatThrownBy(() -> read(sheet)).hasMessageContainingAll("shows nothing", "(cell C3)");
    }

    @Test
    void a_hidden_value_is_refused_and_not_taken_for_an_empty_cell() {
        var sheet = new RawWorkbook().row("SKU", "Price (€)", "Until").row("MUG", 4, number(48_700, ";;;"));

        assertThatThrownBy(() -> read(sheet)).hasMessageContainingAll("48700, which the format ;;; hides", "(cell C2)");
        assertThatThrownBy(() -> read(mugAt(new Value("inlineStr", "4.50", "0;0;0;", ""))))
                .hasMessageContainingAll("hides", "(cell C3)");
    }

    @Test
    void a_format_from_conditional_formatting_is_refused() {
        var sheet = mugAt(number(4, "0.00")).replace("</cellXfs>", """
                        </cellXfs><dxfs><dxf/><dxf><numFmt numFmtId="164" formatCode="0.00 [$USD]"/></dxf></dxfs>""").replace("</sheetData>", """
                        </sheetData><conditionalFormatting sqref="C2"><cfRule dxfId="0"/></conditionalFormatting>
                        <conditionalFormatting sqref="F1 C3:C9"><cfRule dxfId="1"/></conditionalFormatting>""");

        assertThatThrownBy(() -> read(sheet))
                .hasMessageContainingAll("conditional formatting", "(cell C3)")
                .hasMessageNotContaining("C2");
    }

    @Test
    void formulas_that_find_nothing_are_like_empty_cells() throws IOException {
        Value blank = formula("H7", 0, "yyyy-mm-dd;;");
        var sheet = new RawWorkbook()
                .row("SKU", "Price (€)", "Until")
                .row("POT", 9, blank)
                .row("MUG", formula("H7", 0, "0.00;;"), blank)
                .row(formula("H7", 0, "#"), formula("H7", 0, "0;0;\"-\" €"), blank);

        assertThat(read(sheet)).containsExactly("POT at EUR 9.00");
        assertThat(notes).filteredOn(it -> it.contains("which has no price")).hasSize(2);
        assertThat(contents.passedOver()).contains("MUG");
    }

    @Test
    void a_price_that_is_shown_as_zero_is_read_as_zero() throws IOException {
        assertThat(read(mugAt(number(0.004, "0.00")))).contains("MUG at EUR 0.00");
        assertThat(read("sku;price in €\n" + rows("0,00"))).hasSize(30).contains("A29 at EUR 0.00");
    }

    @Test
    void the_rows_without_a_price_that_do_not_fit_into_the_message_are_counted() {
        assertThatThrownBy(() -> read("sku;price in €\n" + rows("- €")))
                .hasMessageContainingAll("line 2: amount must be a price but shows \"- €\"", "and 10 more");
    }

    private static String rows(String amount) {
        return IntStream.range(0, 30).mapToObj(it -> "A" + it + ";" + amount).collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            12   | 0",99"           | EUR 12.99
            1250 | 0","00           | EUR 12.50
            50   | "Rs."0           | INR 50.00
            0.5  | "Fr."#.00        | CHF 0.50
            7    | [>9]0.00;"1"0.00 | EUR 17.00
            7    | 0" Dkr"          |
            7    | "-"0.00          |
            500  | #"."##0          |
            1250 | 0"."000          |
            -7   | 0.00;0.00        |
            7    | #.##"0"          |
            0    | [>0]"-";0.00     |
            """)
    void literal_text_is_read_as_it_is_shown_or_refused(double stored, String format, String money) throws IOException {
        var sheet = new RawWorkbook()
                .row("SKU", "Currency", "Price")
                .row("MUG", money == null ? "EUR" : money.substring(0, 3), number(stored, format));

        if (money == null) {
            assertThatThrownBy(() -> read(sheet)).hasMessageContaining("(cell C2)");
        } else {
            assertThat(read(sheet)).containsExactly("MUG at " + money);
        }
    }
}
