package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.orders.prices.Price;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.joda.money.Money;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class XlsxFileTest {
    private final List<String> notes = new ArrayList<>();
    private Path file;

    @BeforeEach
    void name_the_file(@TempDir Path folder) {
        file = folder.resolve("prices.xlsx");
    }

    private List<Price> read() {
        return readSheet(file, null);
    }

    private List<Price> readSheet(Path file, String sheet) {
        return new PriceFile(ZoneOffset.UTC, List.of(), NamedColumns.NONE, sheet, null, UTF_8, notes::add)
                .read(file)
                .prices();
    }

    /** Reads a sheet with prices for JAM and TEA, after the change. */
    private List<Price> read(Consumer<Worksheet> change) throws IOException {
        try (var out = Files.newOutputStream(file);
                var workbook = new Workbook(out, "Test", "1.0")) {
            Worksheet cover = workbook.newWorksheet("Cover");
            cover.value(1, 0, "Our prices");
            cover.range(1, 0, 1, 5).merge();
            Worksheet sheet = workbook.newWorksheet("Prices");
            fill(sheet);
            change.accept(sheet);
        }
        return read();
    }

    private static void fill(Worksheet sheet) {
        var rows = List.of("SKU Currency Price From Until", "JAM EUR 4", "TEA EUR 5");
        for (int row = 0; row < rows.size(); row++) {
            String[] cells = rows.get(row).split(" ");
            for (int column = 0; column < cells.length; column++) {
                sheet.value(row, column, cells[column]);
            }
        }
    }

    private static void date(Worksheet sheet, int row, int column) {
        sheet.value(row, column, LocalDate.of(2033, 5, 1));
        sheet.style(row, column).format("m/d/yy").set();
    }

    @Test
    void numbers_and_dates_are_read_whatever_their_language() throws IOException {
        var prices = read(sheet -> {
            sheet.value(1, 0, 42);
            sheet.style(1, 0).format("00000").set();
            sheet.value(1, 2, 0.1 + 0.2);
            sheet.style(1, 2).format("#,##0.00 \"Euro\";[Red]0").set();
            date(sheet, 1, 4);
            sheet.value(2, 1, "BHD");
            sheet.value(2, 2, 1.125);
        });

        assertThat(prices)
                .containsExactly(
                        new Price("00042", Money.parse("EUR 0.30"), null, Instant.parse("2033-05-02T00:00:00Z")),
                        new Price("TEA", Money.parse("BHD 1.125"), null, null));
        assertThat(notes).containsExactly("Ignored sheet: \"Cover\".");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            42            | "ART-"0000         | ART-0042
            1234          | 000\\-000          | 001-234
            123456        | 00"."00"."00       | 12.34.56
            10.1          | 0.00               | 10.10
            42            | "No. "General      | No. 42
            7             | \\K0" A"           | K7 A
            4006381333931 | General            | 4006381333931
            4006381333931 | 0                  | 4006381333931
            """)
    void a_sku_is_read_as_it_is_shown(double stored, String format, String sku) throws IOException {
        assertThat(read(sheet -> number(sheet, 0, stored, format)).getFirst().sku())
                .isEqualTo(sku);
    }

    @Test
    void the_format_of_a_text_can_complete_a_sku() throws IOException {
        assertThat(read(sheet -> sheet.style(1, 0).format("\"ART-\"@").set())
                        .getFirst()
                        .sku())
                .isEqualTo("ART-JAM");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1234.565 | #,##0.00                                           | EUR 1234.57
            1.005    | 0.00                                               | EUR 1.01
            0.5      | #.00                                               | EUR 0.50
            12.5     | 0",-"                                              | EUR 13.00
            1250     | #,##0.00\\ [$€-407];[Red]\\-#,##0.00\\ [$€-407]    | EUR 1250.00
            12.5     | _-* #,##0.00\\ "€"_-;\\-* #,##0.00\\ "€"_-;_-* "-"??\\ "€"_-;_-@_- | EUR 12.50
            12.5     | _-[$£-809]* #,##0.00_-;\\-[$£-809]* #,##0.00_-;_-[$£-809]* "-"??_-;_-@_- | GBP 12.50
            12.5     | "$"#,##0.00_);[Red]\\("$"#,##0.00\\)               | CAD 12.50
            12.5     | #,##0.00\\ "zł"                                    | PLN 12.50
            12.5     | [$CHF]\\ #,##0.00                                  | CHF 12.50
            1200     | [$¥-411]#,##0                                      | JPY 1200
            """)
    void an_amount_is_read_as_it_is_shown(double stored, String format, String money) throws IOException {
        var prices = read(sheet -> {
            sheet.value(1, 1, money.substring(0, 3));
            number(sheet, 2, stored, format);
        });

        assertThat(prices.getFirst().price()).isEqualTo(Money.parse(money));
        assertThat(notes.stream().anyMatch(it -> it.startsWith("Reading cell C2")))
                .isEqualTo(stored != Money.parse(money).getAmount().doubleValue());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"[$$-409]0.00", "0.00\\ \"USD\"", "0.0,\"k\"", "0%", "0.00E+00", "0.00\" per 100 g\"", "0.000"})
    void an_amount_that_is_shown_as_something_else_is_refused_with_its_cell(String format) {
        assertRefused(sheet -> number(sheet, 2, 1250.125, format), "(cell C2)");
    }

    @Test
    void an_unsupported_format_matters_only_in_a_column_that_is_read() throws IOException {
        String japaneseEra = "[$-411]ggge\"年\"m\"月\"d\"日\";@";

        assertThat(read(sheet -> {
                    sheet.value(0, 5, "Introduced");
                    number(sheet, 5, 45_000, japaneseEra);
                }))
                .hasSize(2);
        assertRefused(sheet -> number(sheet, 3, 45_000, japaneseEra), "unsupported format");
    }

    @Test
    void a_cell_that_does_not_store_what_it_shows_is_refused() {
        assertRefused(sheet -> sheet.value(1, 2, 1.125), "line 2: amount must be");
        assertRefused(sheet -> date(sheet, 1, 2), "line 2: amount must be");
        assertRefused(sheet -> date(sheet, 1, 0), "line 2: sku must be text");
        assertRefused(sheet -> sheet.formula(2, 4, "TODAY()"), "line 3: until must be a value but was a formula");
        assertRefused(
                sheet -> {
                    date(sheet, 1, 3);
                    sheet.range(1, 3, 1, 4).merge();
                },
                "line 2: until must be a value but was a merged cell");
    }

    @Test
    void a_merged_value_applies_to_its_rows_and_a_merged_note_is_passed_over() throws IOException {
        var prices = read(sheet -> {
            date(sheet, 1, 4);
            sheet.range(1, 4, 2, 4).merge();
            sheet.value(4, 0, "Prices include VAT");
            sheet.range(4, 0, 5, 7).merge();
            sheet.getWorkbook().newWorksheet("Terms").range(1, 2, 2, 3).merge();
        });

        assertThat(prices)
                .extracting(Price::until)
                .containsOnly(Instant.parse("2033-05-02T00:00:00Z"))
                .hasSize(2);
        assertThat(notes).contains("Passed over line 5, which has no price: \"Prices include VAT\".");
    }

    @Test
    void the_user_chooses_among_several_sheets() {
        assertRefused(
                sheet -> {
                    Worksheet shop = sheet.getWorkbook().newWorksheet("Shop");
                    fill(shop);
                    shop.value(1, 0, "PIE");
                },
                "[Prices, Shop] all contain prices. Choose one with --sheet");

        assertThat(readSheet(file, "Shop")).extracting(Price::sku).contains("PIE");
        assertThatThrownBy(() -> readSheet(file, "shops")).hasMessageContaining("The sheets are [Cover, Prices, Shop]");
    }

    @Test
    void a_sheet_with_only_a_header_is_ignored() throws IOException {
        var prices = read(sheet -> {
            Worksheet stock = sheet.getWorkbook().newWorksheet("Stock");
            stock.value(0, 0, "SKU");
            stock.value(0, 1, "Amount");
        });

        assertThat(prices).hasSize(2);
        assertThat(notes).contains("Ignored sheet: \"Stock\".");
    }

    @Test
    void a_second_sheet_needs_a_choice_even_if_its_header_names_no_currency() {
        assertRefused(
                sheet -> {
                    Worksheet other = sheet.getWorkbook().newWorksheet("Pots");
                    other.value(0, 0, "SKU");
                    other.value(0, 1, "Price");
                    other.value(1, 0, "POT");
                    other.value(1, 1, 9);
                },
                "Choose one with --sheet");
    }

    private static void number(Worksheet sheet, int column, double stored, String format) {
        sheet.value(1, column, stored);
        sheet.style(1, column).format(format).set();
    }

    @Test
    void dates_in_an_ignored_column_are_refused() {
        assertRefused(sheet -> date(sheet, 2, 7), "\"#8\" would be ignored, but it looks like dates");
    }

    @Test
    void a_damaged_old_or_oversized_workbook_is_refused() throws IOException {
        read(sheet -> {});
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 900));
        assertThatThrownBy(this::read).hasMessageContaining("not a readable .xlsx workbook");

        Files.write(file, HexFormat.of().parseHex("d0cf11e0a1b11ae100"));
        assertThatThrownBy(this::read).hasMessageContaining("is an .xls workbook or has a password");

        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("[Content_Types].xml"));
            for (int megabytes = 0; megabytes <= 50; megabytes++) {
                zip.write(new byte[1_000_000]);
            }
        }
        assertThatThrownBy(this::read).hasMessageContaining("larger than 50 MB when unpacked");
    }

    private void assertRefused(Consumer<Worksheet> change, String message) {
        assertThatThrownBy(() -> read(change)).hasMessageContaining(message);
    }
}
