package dev.warren.system.prices;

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

class XlsxFileTest {
    private final List<String> notes = new ArrayList<>();
    private Path file;

    @BeforeEach
    void name_the_file(@TempDir Path folder) {
        file = folder.resolve("prices.xlsx");
    }

    private List<Price> read() {
        return new PriceFile(ZoneOffset.UTC, List.of(), notes::add).read(file);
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
    void numbers_and_dates_are_read_by_their_stored_values() throws IOException {
        var prices = read(sheet -> {
            sheet.value(1, 0, 42);
            sheet.style(1, 0).format("00000").set();
            sheet.value(1, 2, 0.1 + 0.2);
            sheet.style(1, 2).format("#,##0.00 \"dollars\";[Red]0").set();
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

    @Test
    void a_cell_that_does_not_store_what_it_shows_is_refused() {
        assertRefused(sheet -> sheet.value(1, 2, 1.125), "line 2: amount must be");
        assertRefused(sheet -> date(sheet, 1, 2), "line 2: amount must be");
        assertRefused(sheet -> date(sheet, 1, 0), "line 2: sku must be text");
        assertRefused(sheet -> sheet.formula(2, 4, "TODAY()"), "line 3: until must be a value but was a formula");
        assertRefused(
                sheet -> {
                    date(sheet, 1, 4);
                    sheet.range(1, 4, 2, 4).merge();
                },
                "line 3: until must be a value but was a merged cell");
    }

    @Test
    void dates_in_an_ignored_column_and_prices_on_a_second_sheet_are_refused() {
        assertRefused(sheet -> date(sheet, 2, 7), "\"#8\" would be ignored, but it looks like dates");
        assertRefused(sheet -> fill(sheet.getWorkbook().newWorksheet("Sale")), "[Prices, Sale] all contain prices");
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
