package dev.warren.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.check.Amount;
import dev.warren.system.check.Ledger.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportCheckTest {

    private static final UUID ORDER = new UUID(0, 1);
    private static final List<Entry> LEDGER = List.of(entry("CAPTURE", "pi_1", 1290), entry("REFUND", "re_1", -1290));
    private static final String EXPORT = """
            type,order_id,provider_reference,currency,net,tax,gross
            sale,%1$s,pi_1,EUR,10.00,1.90,11.90
            sale,%1$s,pi_1,EUR,,,1.00
            refund,%1$s,re_1,EUR,-10.00,-1.90,-11.90
            refund,%1$s,re_1,EUR,,,-1.00
            """.formatted(ORDER);

    @Test
    void the_lines_of_a_movement_count_together() throws IOException {
        assertThat(ExportCheck.of(EXPORT, LEDGER))
                .isEqualTo(new ExportCheck(Map.of("sale", 1, "refund", 1), List.of()));
    }

    @Test
    void a_reversed_refund_and_its_repayment_are_not_at_the_provider() throws IOException {
        String export = EXPORT + """
                reversal,%1$s,re_1,EUR,10.00,1.90,11.90
                reversal,%1$s,re_1,EUR,,,1.00
                repayment,%1$s,re_1,EUR,-10.00,-1.90,-11.90
                repayment,%1$s,re_1,EUR,,,-1.00
                """.formatted(ORDER);

        assertThat(ExportCheck.of(export, LEDGER.subList(0, 1)).differences()).isEmpty();
        assertThat(ExportCheck.of(export, LEDGER).differences()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ",1.00|,1.01|by 1 minor units for pi_1",
                "re_1|re_2|by 1290 minor units for re_1",
                "re_1|re_2|by -1290 minor units for re_2",
                ",10.00|,10.01|do not add up",
                "-10.00,-1.90|-10.01,-1.89|keeps tax"
            })
    void a_wrong_line_is_reported(String right, String wrong, String difference) throws IOException {
        assertThat(ExportCheck.of(EXPORT.replace(right, wrong), LEDGER).differences())
                .anyMatch(it -> it.contains(difference));
    }

    private static Entry entry(String kind, String reference, long cents) {
        return new Entry(reference, kind, ORDER, reference, new Amount(cents, "EUR"), null, Instant.EPOCH);
    }
}
