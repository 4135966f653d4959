package dev.warren.system.prices;

import static dev.warren.system.prices.RawWorkbook.Value.formula;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MisleadingSheetsTest extends PriceFileFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SKU;Menge;Satz;Betrag / X;40;1,50;60,00                   | "Satz" would be ignored
            SKU;Each;Montant / X;2;80                                 | "Each" would be ignored
            SKU;Price;Sale in % / X;4;15                              | looks like prices
            SKU;Price / Sydney (AUD) / Gifts from $5 / X;$4           | says "AUD"
            SKU;Price / X;4 / Norwegian kroner / Y;5                  | says "kroner"
            SKU;Price / X;4 / Prix en dollars canadiens / Y;5         | says "CAD"
            SKU;Price / X;4 / All prices are in pounds                | the text below (line 3)
            Region;SKU;Price / Japan (JPY);X;400                      | the column "Region"
            Syrian pounds / SKU;Price / X;£4 / Y;4 USD                | line 3: currency would be GBP
            Name;SKU;Price / a;X;4 / b;Y;5 / Summe;2;30               | both a SKU and the label
            SKU;Price / X;4 / –;5                                     | sku must be given
            SKU;Price / X;4 / Y;5 / Subtotal;9 / Freight;1 / Total;10 | line 5: "Freight" follows a total
            SKU;Price / X;4 / Y;5 / Total;9 / Median;4.50             | line 5: "Median" follows a total
            SKU;Price / X;4 / Y;6 / Total goods;10 / GST;1 / Total;11 | line 5: "GST" follows a total
            SKU;Price / X;4 / Y;5 / Z;6 / Total lines;3               | may be a total
            SKU;Price / X;4 / Total(pots);4                           | may be a total
            SKU;Price per 1000 / X;4                                  | no header
            SKU;Price ($ 000) / X;4                                   | may scale the amounts
            SKU;Name;Price / X;a;4 / Y;b;5 / ;Jug;9                   | sku must be given
            SKU;Make;Price / X;Total;4 / ;Total;5                     | sku must be given
            SKU;Currency;Price / X;USD;4 / Sum;USD;4                  | may be a total
            SKU;Price / X;4 / Y;1 / X;5                               | (lines 2, 4)
            SKU;Name;Price / X;a;4 / Y;b;5 / Jugs;Summe;9             | both a SKU and the label
            SKU;Name;Price / X;a;4 / Y;b;5 / Jugs;Total jugs;9        | both a SKU and the label
            SKU;Price / X;$4 / In AUD. Freight is 9 USD.              | says "AUD"
            SKU;Currency;Price / X;NZD;4 / Y;;5                       | line 3: currency is blank
            Ref;Cost / X;4,50 / SKU;Price / Y;5                       | line 2: "X" looks like an article
            Ref;Price / X;4 / SKU;Price / Y;5                         | line 2: "X" looks like an article
            SKU;Price / X;4 / Aktion bis 24.12.2033 / Jugs / Y;5      | line 3: "Aktion bis 24.12.2033" has a date
            SKU;Price / Sale, May 1 to 3 / Y;5                        | has a date
            SKU;Market;Price (USD) / X;CAD;4                          | --ignore-column 'Market'
            SKU;Note;Price (USD) / X;Price in pounds;4                | says "pound"
            SKU;Price (USD) / X;4 / Export in Franken / Y;5           | says "franken"
            """)
    void a_sheet_that_could_give_a_wrong_price_is_refused(String rows, String message) {
        currencyOption = "USD";

        assertThatThrownBy(() -> read(rows.replace(" / ", "\n"))).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SKU;Price 2033 (USD);Name;Origin / X;4;Euro pallet;FR / Y;5;Gift card, 5 CHF;KR | 2
            US dollars / SKU;Price / Pound cakes / X;$4 / Made in France / Y;5        | 2
            SKU;Name;Price / X;a;4 / Y;b;5 / -;Total;9                                | 2
            SKU;Price / W;1 / X;2 / Subtotal;3 / Y;4 / Z;5 / Subtotal;9 / Total;12    | 4
            SKU;Price / X;4 / Y;5 / Total pots;9 / Jugs / Z;1                         | 3
            SKU;Unit;Kind;Price (USD) / Rot aus Franken / X;KGS;Franc;4 / Y;SVC;DOP;5 | 2
            SKU;Price / X;4 / Rate: USD 1 = CHF 0.9                                   | 1
            Edition;2033 / "Jugs / SKU;Price / 12 markers / X;4 / As of 2033-01-01    | 1
            SKU;Price;Until / Sale to 2033-05-03 / X;4;2033-05-03 / Jugs / Y;5        | 2
            SKU;Currency;Price / X;NZD;4 / Y;USD;5 / Z;;6                             | 3
            SKU;Price;Stock / X;4;1 / Summe;;1 / Y;5;2 / Summe;;2                     | 2
            SKU;Price / X;4 / Y;5 / Summe;9 / Z;0 / Summe;0                           | 3
            Kind;SKU;Price / a;X;4 / a;Y;5 / a Total;;9 / b;Z;2 / b Total;;2          | 3
            """)
    void an_ordinary_sheet_is_read(String rows, int articles) throws IOException {
        currencyOption = "USD";

        assertThat(read(rows.replace(" / ", "\n"))).hasSize(articles);
    }

    @Test
    void a_total_can_name_its_currency() throws IOException {
        assertThat(read("SKU;Currency;Price\nX;CHF;4\nX;GBP;3\nY;CHF;6\nY;GBP;5\nSum CHF;;10\nSum GBP;;8"))
                .hasSize(4);
    }

    @Test
    void a_label_in_another_column_is_reported() throws IOException {
        assertThat(read("SKU;Make;Price (€)\nX;a;4\nOIL;Total;70")).hasSize(2);
        assertThat(notes).anyMatch(it -> it.startsWith("Reading line 3 as an article"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Worth | SUMPRODUCT(D2:D2,$C$2:$C$2)
            Worth | AVERAGEIFS(C2:C2,B2:B2,"a")
            Total | SUM(D2:D2)
            """)
    void an_aggregate_beside_a_sku_is_refused(String name, String formula) {
        var sheet = new RawWorkbook().row("SKU", "Name", "Price (€)").row("X", "a", 4);

        assertThatThrownBy(() -> read(sheet.row("Jugs", name, formula(formula, 80, "0.00"))))
                .hasMessageContainingAll("line 3", "total");
    }

    @Test
    void a_price_can_be_looked_up_in_another_sheet() throws IOException {
        var price = formula("SUMIF(Data!A2:A9,A2,Data!$B$2:$B$9)", 4, "0.00");

        assertThat(read(new RawWorkbook().row("SKU", "Price (€)").row("X", price)))
                .hasSize(1);
    }

    @Test
    void a_sku_above_the_header_is_kept() throws IOException {
        read("'007;4\nSKU;Price (€)\nX;5");

        assertThat(contents.passedOver()).contains("007");
    }

    @Test
    void a_conditional_format_applies_beyond_a_range_within_its_own() {
        var sheet = new RawWorkbook()
                .row("SKU", "Price (€)")
                .row("X", 4)
                .row("Y", 5)
                .row("Z", 6)
                .row("W", 7)
                .replace(
                        "</cellXfs>", "</cellXfs><dxfs><dxf><numFmt numFmtId=\"164\" formatCode=\"0.0\"/></dxf></dxfs>")
                .replace(
                        "</sheetData>",
                        "</sheetData><conditionalFormatting sqref=\"B3 B2:B4\"><cfRule dxfId=\"0\"/></conditionalFormatting>");

        assertThatThrownBy(() -> read(sheet))
                .hasMessageContainingAll("B2", "B3", "B4")
                .hasMessageNotContaining("B5");
    }

    @Test
    void a_total_beside_a_merged_sku_is_explained() {
        var sheet = new RawWorkbook()
                .row("SKU", "Pack", "Price (€)")
                .row("X", "box", 4)
                .row("", "Sum", formula("SUM(C2:C2)", 4, "0.00"))
                .replace("</sheetData>", "</sheetData><mergeCells><mergeCell ref=\"A2:A3\"/></mergeCells>");

        assertThatThrownBy(() -> read(sheet)).hasMessageContainingAll("line 3", "unmerge");
    }

    @Test
    void the_name_of_the_sheet_and_the_skus_of_other_sheets_count(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("list.xlsx");
        try (var out = Files.newOutputStream(file);
                var workbook = new Workbook(out, "Test", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Export CHF");
            sheet.value(0, 0, "SKU");
            sheet.value(0, 1, "Price");
            sheet.value(1, 0, "X");
            sheet.value(1, 1, 4);
            workbook.newWorksheet("Jugs").value(3, 2, "JUG");
            workbook.newWorksheet("Pots").value(0, 0, "'007");
        }

        assertThatThrownBy(() ->
                        new PriceFile(ZoneOffset.UTC, List.of(), named, null, "EUR", UTF_8, notes::add).read(file))
                .hasMessageContaining("the name of the sheet says \"CHF\"");
        assertThat(new PriceFile(ZoneOffset.UTC, List.of(), named, "Export CHF", "CHF", UTF_8, notes::add)
                        .read(file)
                        .passedOver())
                .contains("JUG", "007");
    }
}
