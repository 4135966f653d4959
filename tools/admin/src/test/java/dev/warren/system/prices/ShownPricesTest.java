package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import dev.warren.system.prices.LibreOffice.Shown;
import dev.warren.system.prices.RawWorkbook.Value;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the reader with what LibreOffice shows for generated cells, as recorded from version 7.4. With
 * {@code -Dwarren.libreoffice=CELLS}, it asks the installed LibreOffice about generated cells instead, and writes a new
 * recording to {@code target}. {@code -Dwarren.long=true} or {@code -Dwarren.seed} generates other cells.
 */
class ShownPricesTest {
    private static final String RECORDING = "shown-by-libreoffice.tsv";

    private enum Outcome {
        IMPORTED_AS_SHOWN,
        REPORTED_WITHOUT_PRICE,
        REFUSED_AS_SHOWN,
        REFUSED_FORMAT,
        WRONG
    }

    private final List<String> wrong = new ArrayList<>();

    @Test
    void a_price_is_what_libreoffice_shows_or_is_refused(@TempDir Path folder) throws Exception {
        int count = Integer.getInteger("warren.libreoffice", 0);
        List<Shown> cells;
        if (count == 0) {
            cells = Files.readAllLines(Path.of("src/test/resources", RECORDING)).stream()
                    .map(Shown::parse)
                    .toList();
        } else {
            long seed = TestSeed.of(ShownPricesTest.class);
            var office = new LibreOffice(folder);
            List<Value> generated = new GeneratedCells(new Random(seed)).next(count);
            Path saved = office.calculate(generated);
            List<Value> calculated = LibreOffice.withResults(generated, saved);
            compare(saved, office.show(calculated, saved));
            cells = office.show(calculated);
            Files.write(
                    Path.of("target", RECORDING),
                    cells.stream().map(Shown::line).toList());
        }
        compare(
                LibreOffice.priceList(cells.stream().map(Shown::cell).toList()).write(folder.resolve("generated.xlsx")),
                cells);

        wrong.forEach(System.out::println);
        assertThat(wrong).isEmpty();
    }

    private void compare(Path workbook, List<Shown> cells) throws IOException {
        Table table = XlsxFile.read(workbook, null, NamedColumns.NONE, note -> {});
        Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
        for (int i = 0; i < cells.size(); i++) {
            Row row = table.rows().get(i);
            var notes = new ArrayList<String>();
            var oneRow = new Table(table.headings(), List.of(row), List.of(), table.sheet(), table.otherSheets());
            Optional<BigDecimal> price = price(oneRow, notes);
            Outcome outcome = judge(cells.get(i), row.cell(2), price, notes.toString());
            counts.merge(outcome, 1, Integer::sum);
            if (outcome == Outcome.WRONG) {
                wrong.add(
                        "%s: %s is read as %s, %s".formatted(workbook.getFileName(), cells.get(i), row.cell(2), price));
            }
        }
        System.out.println(workbook.getFileName() + ": " + counts);
        assertThat(counts.getOrDefault(Outcome.REFUSED_FORMAT, 0)).isLessThan(cells.size() / 5);
    }

    /** Reads one row alone, because any error refuses a whole file. */
    private static Optional<BigDecimal> price(Table table, List<String> notes) {
        try {
            var rows = new PriceRows(
                    table,
                    new PriceFile(ZoneOffset.UTC, List.of(), NamedColumns.NONE, null, null, UTF_8, notes::add),
                    null);
            return Optional.of(rows.read().prices().getFirst().price().getAmount());
        } catch (IOException refusal) {
            notes.add(refusal.getMessage());
            return Optional.empty();
        }
    }

    private static Outcome judge(Shown shown, Cell read, Optional<BigDecimal> price, String notes) {
        String text = shown.text().replaceAll("\\s", "");
        if (price.isEmpty() && !notes.contains("(cell C")) {
            return Outcome.WRONG;
        }
        if (!text.matches(".*\\d.*") || text.startsWith("#DIV")) {
            return price.isEmpty() ? Outcome.REPORTED_WITHOUT_PRICE : Outcome.WRONG;
        }
        if (read.type() == Table.Type.ERROR) {
            return price.isEmpty() ? Outcome.REFUSED_FORMAT : Outcome.WRONG;
        }
        if (price.isEmpty()) {
            boolean isPlainPrice = shown.text().strip().matches("(€ ?)?(0|[1-9]\\d{0,2}(,\\d{3})*)(\\.\\d\\d)?( ?€)?")
                    && text.replaceAll("[€,]|\\.00€?$", "").equals(read.stored());
            return isPlainPrice ? Outcome.WRONG : Outcome.REFUSED_AS_SHOWN;
        }
        // A dot after letters can end an abbreviation or start the decimals.
        if (Stream.of("EUR", "EUR\\.")
                .map(code -> text.replaceAll("€|Euro|[.,]-|'|" + code, "")
                        .replaceAll("\\.(?=.*,\\d\\d?$)", "")
                        .replaceAll(",(\\d\\d?)$", ".$1")
                        .replace(",", ""))
                .noneMatch(it -> it.matches("\\d*\\.?\\d*") && new BigDecimal(it).compareTo(price.get()) == 0)) {
            return Outcome.WRONG;
        }
        return Outcome.IMPORTED_AS_SHOWN;
    }
}
