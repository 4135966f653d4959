package dev.warren.system.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.system.bench.runner.CpuTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {

    private static final String LOST = "I3 order 0815: expected settled but was open";

    @Test
    void the_line_for_programs_holds_the_figures_under_their_names() throws Exception {
        String line = Samples.measurement(List.of()).json();

        assertThat(line).doesNotContain("\n");
        var json = new ObjectMapper().readTree(line);
        assertThat(json.get("ordersPerSecond").asDouble()).isEqualTo(600);
        assertThat(json.at("/cpuMsPerOrder/order-service").asDouble()).isEqualTo(1.25);
        assertThat(json.at("/cpuMsPerOrder/total").asDouble()).isEqualTo(4);
        assertThat(json.at("/cpuMsPerOrder/warren").asDouble()).isEqualTo(2);
        assertThat(json.at("/cpuMsPerOrderAt/50 orders~1s/fakes").asDouble()).isEqualTo(1.5);
        assertThat(json.get("cpuMsPerOrder").has(CpuTime.OTHERS)).isFalse();
        assertThat(json.at("/latencyMs/50 orders~1s/p99").asDouble()).isEqualTo(5, within(0.01));
        assertThat(json.get("brokerLimitOrdersPerSecond").asDouble()).isEqualTo(4_000);
        assertThat(json.get("ratioToBrokerLimit").asDouble()).isEqualTo(0.15);
        assertThat(json.at("/throughProxy/roundTripsPerOrder/total").asDouble()).isEqualTo(18);
        assertThat(json.at("/throughProxy/databaseDelayMs").asDouble()).isEqualTo(1);
        assertThat(json.get("setting").asText()).isEqualTo("live");
    }

    @Test
    void the_text_has_the_same_figures_and_the_findings() {
        assertThat(Samples.measurement(List.of(LOST)).lines())
                .anyMatch(line -> line.matches(" *confirmed +600"))
                .anyMatch(line -> line.matches(" *confirmed, % of broker's limit +15\\.0"))
                .anyMatch(line -> line.matches(" *total +4\\.000"))
                .anyMatch(line -> line.matches(" *Warren +2\\.000 +50 %"))
                .anyMatch(line -> line.matches(" *fake Stripe server +1\\.000 +25 %"))
                .contains(LOST);
    }

    @Test
    void the_page_has_its_plots_beside_it(@TempDir Path results) throws Exception {
        Path page = Samples.measurement(List.of()).write(results);

        assertThat(page).isEqualTo(results.resolve("2026-11-22T120000Z/report.md"));
        assertThat(page)
                .content()
                .contains(
                        "| order-service | 10.0 | 25 % | 75 % |",
                        "2 × abacus", "PerfTest --quorum-queue", "The consistency check passed")
                .contains("| 600 | 4.000 | 24000 | 15.0 % | 1,500 | 0 | 20 | 90 |");
        for (String plot : List.of("latency.svg", "batches.svg", "cpu.svg")) {
            assertThat(page).content().contains("(" + plot + ")");
            assertThat(Files.readString(page.resolveSibling(plot))).contains("<svg");
        }
        assertThat(page.resolveSibling("figures.json")).content().startsWith("{\"ordersPerSecond\":600.0");
    }

    @Test
    void the_page_reports_a_failed_consistency_check() {
        assertThat(Samples.measurement(List.of(LOST)).page())
                .contains("**The consistency check failed or could not be completed.**", LOST);
    }
}
