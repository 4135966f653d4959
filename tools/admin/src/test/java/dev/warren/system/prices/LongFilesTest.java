package dev.warren.system.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.LocalDate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LongFilesTest extends PriceFileFixture {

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
