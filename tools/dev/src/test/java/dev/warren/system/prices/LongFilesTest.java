package dev.warren.system.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LongFilesTest extends PriceFileFixture {

    /** A fifth of the most rows, in less than a fifth of the command's heap. */
    @Test
    void a_long_list_is_read_in_a_small_heap(@TempDir Path folder) throws Exception {
        var csv = new StringBuilder("sku,currency,amount,name\n");
        for (int i = 0; i < 50_000; i++) {
            csv.append("ART-" + i + ",EUR," + (1 + i * 7 % 400) + "." + (10 + i % 90) + ",Tea " + i + "\n");
        }
        Path file = Files.writeString(folder.resolve("long.csv"), csv);
        Path output = folder.resolve("output");

        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx50m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        // The indexes of the many jars of this test's class path would take a third of that heap.
                        "-jar",
                        "../dev/target/dev.jar",
                        "prices",
                        "import",
                        "--dry-run",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        int status = command.waitFor();

        assertThat(status).as("%.500s", Files.readString(output)).isZero();
        assertThat(Files.readAllLines(output))
                .filteredOn(it -> it.startsWith("ART-"))
                .hasSize(50_000);
    }

    @Test
    void a_file_past_a_limit_is_refused_before_its_prices_are_read() {
        assertThatThrownBy(() -> read("sku;price\n" + "A\n".repeat(250_001)))
                .hasMessageContaining("more than 250,000 rows");
        assertThatThrownBy(() -> read("sku;price" + ";x".repeat(98) + "\n" + ("1;".repeat(100) + "\n").repeat(10_001)))
                .hasMessageContaining("more than 1,000,000 cells");
        assertThatThrownBy(() -> read("sku;price" + ";x".repeat(16_383)))
                .hasMessageContaining("more than 16,384 columns");
    }

    @Test
    void every_date_of_a_long_strict_workbook_is_converted() throws IOException {
        var workbook = new RawWorkbook().strict().row("SKU", "Price (€)", "From");
        for (int i = 0; i < 1000; i++) {
            String day = LocalDate.of(2027, 1, 1).plusDays(i).toString();
            workbook.row("ART-" + i, 10, new RawWorkbook.Value("d", day, "yyyy-mm-dd", ""));
        }

        assertThat(read(workbook)).hasSize(1000).last().isEqualTo("ART-999 at EUR 10.00 from 2029-09-26T00:00:00Z");
    }
}
