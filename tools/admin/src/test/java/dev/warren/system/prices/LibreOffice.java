package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.prices.RawWorkbook.Value;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;

/** Asks the installed LibreOffice what cells show. */
record LibreOffice(Path folder) {

    /** A cell with the saved result of its formula, and what it shows. */
    record Shown(Value cell, String text) {
        static Shown parse(String line) {
            String[] fields = line.split("\t", -1);
            return new Shown(new Value(fields[4], fields[1], fields[2], fields[0]), fields[3]);
        }

        String line() {
            return String.join("\t", cell.formula(), cell.stored(), cell.format(), text, cell.type());
        }
    }

    static RawWorkbook priceList(List<Value> amounts) {
        var workbook = new RawWorkbook().row("SKU", "Currency", "Amount");
        amounts.forEach(it -> workbook.row("MUG", "EUR", it));
        return workbook;
    }

    /** Calculates the formulas, and returns the workbook as LibreOffice saves it. */
    Path calculate(List<Value> cells) throws IOException, InterruptedException {
        convert(priceList(cells).write(folder.resolve("cells.xlsx")), "xlsx");
        return folder.resolve("saved/cells.xlsx");
    }

    static List<Value> withResults(List<Value> cells, Path calculated) throws IOException {
        try (var workbook = new ReadableWorkbook(calculated.toFile())) {
            var rows = workbook.getFirstSheet().read();
            return IntStream.range(0, cells.size())
                    .mapToObj(i -> cells.get(i).formula().isEmpty()
                            ? cells.get(i)
                            : withResult(cells.get(i), rows.get(i + 1).getCell(2)))
                    .toList();
        }
    }

    /** Shows the saved results without their formulas, which LibreOffice would calculate again with more digits. */
    List<Shown> show(List<Value> cells) throws IOException, InterruptedException {
        List<Value> results = cells.stream()
                .map(it -> new Value(it.type().replace("str", "inlineStr"), it.stored(), it.format(), ""))
                .toList();
        return show(cells, priceList(results).write(folder.resolve("cells.xlsx")));
    }

    List<Shown> show(List<Value> cells, Path workbook) throws IOException, InterruptedException {
        // The options select commas, UTF-8, American English, and the cells as they are shown.
        convert(workbook, "csv:Text - txt - csv (StarCalc):44,34,76,1,,1033,false,true");
        try (var texts = CSVParser.parse(folder.resolve("saved/cells.csv"), UTF_8, CSVFormat.EXCEL)) {
            var lines = texts.getRecords();
            return IntStream.range(0, cells.size())
                    .mapToObj(i -> new Shown(cells.get(i), lines.get(i + 1).get(2)))
                    .toList();
        }
    }

    private static Value withResult(Value cell, Cell result) {
        String type = result.getValue() instanceof BigDecimal
                ? "n"
                : result.getValue() instanceof Boolean ? "b" : result.getText().startsWith("#") ? "e" : "str";
        return new Value(type, result.getRawValue(), cell.format(), cell.formula());
    }

    private void convert(Path workbook, String filter) throws IOException, InterruptedException {
        Path log = folder.resolve("soffice.log");
        var command = new ProcessBuilder(
                        "soffice",
                        "-env:UserInstallation=" + folder.resolve("profile").toUri(),
                        "--headless",
                        "--convert-to",
                        filter,
                        "--outdir",
                        folder.resolve("saved").toString(),
                        workbook.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("LC_ALL", "en_US.UTF-8");
        Process process = command.start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as("LibreOffice converts the workbook: %s", Files.readString(log))
                    .isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }
}
