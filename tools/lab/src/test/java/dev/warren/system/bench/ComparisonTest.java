package dev.warren.system.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.system.bench.runner.CpuTime;
import dev.warren.system.bench.runner.Latency;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {

    private static final Load TEN = Load.open(10, Duration.ofSeconds(2));

    private final Map<String, List<ObjectNode>> against = Map.of("saturated", saturated(500, 400, 900));
    private final Map<String, List<ObjectNode>> current = Map.of("saturated", saturated(100, 650, 600));

    @Test
    void the_ratio_is_this_builds_median_divided_by_the_others() throws Exception {
        assertThat(report().lines())
                .anyMatch(line ->
                        line.matches(" *orders/s +500.0 +600.0 +1.20 +500.0 400.0 900.0 \\| 100.0 650.0 600.0"));
        assertThat(new ObjectMapper().readTree(report().json()).at("/comparison/saturated/orders~1s"))
                .hasToString("{\"against\":500.0,\"current\":600.0,\"ratio\":1.2,"
                        + "\"againstRuns\":[500.0,400.0,900.0],\"currentRuns\":[100.0,650.0,600.0]}");
    }

    @Test
    void warrens_cpu_time_excludes_the_fakes_and_the_load_generator() {
        ObjectNode figures = ComparedFigures.atRate(measured(10, 7));

        Map.of("Warren", 14.0, "Warren: database", 4.0, "mail sink", 3.0, "load generator", 0.5)
                .forEach((part, millis) -> assertThat(
                                figures.required("CPU-ms per order, " + part).asDouble())
                        .as(part)
                        .isEqualTo(millis));
    }

    @Test
    void round_trips_are_those_since_the_first_order_and_the_load_names_the_delay() {
        ObjectNode figures = ComparedFigures.proxied(Figures.ofProxied(
                Duration.ofNanos(500_000),
                measured(10, 1),
                Map.of("order-service", 1_000L, "user-service", 50L),
                Map.of("order-service", 1_200L, "user-service", 100L)));

        assertThat(figures.required("round trips per order, total").asDouble()).isEqualTo(12.5);
        assertThat(ComparedFigures.proxyScenario(Duration.ofNanos(500_000)))
                .isEqualTo("10 orders/s, database 0.5 ms away");
    }

    @Test
    void the_page_lists_findings_instead_of_a_passed_check(@TempDir Path results) throws Exception {
        assertThat(report("v1: I3 order 7 is open").write(results))
                .content()
                .contains("Comparison with v1", "v1: I3 order 7 is open")
                .doesNotContain("check passed");
        assertThat(report().lines()).contains("The consistency check passed for both builds.");
    }

    private Comparison report(String... findings) {
        Measurement sample = Samples.measurement(List.of());
        return new Comparison(
                sample.at(),
                sample.machine(),
                sample.setting(),
                sample.plan(),
                "v1",
                against,
                current,
                List.of(findings));
    }

    private static List<ObjectNode> saturated(double... ordersPerSecond) {
        return DoubleStream.of(ordersPerSecond)
                .mapToObj(rate -> ComparedFigures.saturated(measured(rate, 1)))
                .toList();
    }

    private static LoadResult measured(double ordersPerSecond, double orderServiceCpu) {
        Latency latency = Latency.ofNanos(LongStream.of(2_000_000));
        Map<String, Double> cpu = Map.ofEntries(
                Map.entry("order-service", orderServiceCpu),
                Map.entry("user-service", 1.0),
                Map.entry(CpuTime.DATABASE, 4.0),
                Map.entry(CpuTime.BROKER, 2.0),
                Map.entry(CpuTime.MAIL_SERVER, 3.0),
                Map.entry(CpuTime.DRIVER, 0.5),
                Map.entry(CpuTime.OTHERS, 30.0));
        return new LoadResult(TEN, ordersPerSecond, ordersPerSecond, latency, latency, cpu);
    }
}
