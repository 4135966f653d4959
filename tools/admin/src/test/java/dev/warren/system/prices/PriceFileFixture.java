package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.orders.prices.Price;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** Reads a workbook or a CSV text, and returns its prices in words. */
abstract class PriceFileFixture {
    final List<String> notes = new ArrayList<>();
    final List<String> ignored = new ArrayList<>();
    String currencyOption;
    NamedColumns named = NamedColumns.NONE;
    PriceFile.Contents contents;

    @TempDir
    private Path folder;

    List<String> read(RawWorkbook workbook) throws IOException {
        return read(workbook.write(folder.resolve("prices.xlsx")));
    }

    List<String> read(String csv) throws IOException {
        return read(Files.writeString(folder.resolve("prices.csv"), csv));
    }

    private List<String> read(Path file) {
        contents = new PriceFile(ZoneOffset.UTC, ignored, named, null, currencyOption, UTF_8, notes::add).read(file);
        return contents.prices().stream().map(Price::toString).toList();
    }
}
