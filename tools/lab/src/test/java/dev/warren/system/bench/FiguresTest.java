package dev.warren.system.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.warren.system.bench.runner.Median;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FiguresTest {

    @Test
    void the_ratio_is_that_of_orders_to_the_messages_that_the_broker_confirms_by_the_messages_of_an_order() {
        var figures = Figures.of(Samples.run(600, 24_000));
        assertThat(figures.get("perOrder").get(Work.MESSAGES).asDouble()).isEqualTo(6);
        assertThat(figures.get("brokerLimitOrdersPerSecond").asDouble()).isEqualTo(4_000);
        assertThat(figures.get("ratioToBrokerLimit").asDouble()).isEqualTo(0.15);
    }

    @Test
    void of_several_runs_each_figure_is_the_median() {
        var median = Median.of(Stream.of(Samples.run(100, 10_000), Samples.run(300, 30_000), Samples.run(200, 40_000))
                .map(Figures::of)
                .toList());
        assertThat(median.get("ordersPerSecond").asDouble()).isEqualTo(200);
        assertThat(median.get("brokerLimitMessagesPerSecond").asDouble()).isEqualTo(30_000);
        assertThat(median.get("ratioToBrokerLimit").asDouble()).isEqualTo(0.06, within(1e-9));
        assertThat(median.get("latencyMs").fieldNames()).toIterable().containsExactly("closed loop", "50 orders/s");
    }

    @Test
    void the_median_of_an_even_number_is_between_the_two_in_the_middle() {
        assertThat(Median.of(DoubleStream.of(4, 1, 3, 100))).isEqualTo(3.5);
        assertThatThrownBy(() -> Median.of(DoubleStream.of())).hasMessage("Cannot compute a median without values");
    }

    @Test
    void the_limit_is_the_median_second_after_the_warm_up() {
        var limit = PerfTest.medianRate(
                Stream.of(
                        "id: test-105001-123, starting consumer #0",
                        second(1, 3_000),
                        second(2, 30_000),
                        second(3, 10_000),
                        second(4, 31_000),
                        "test stopped (Reached time limit)",
                        "id: test-105001-123, sending rate avg: 21002 msg/s"),
                1);

        assertThat(limit).isEqualTo(30_000);
    }

    @Test
    void a_run_in_which_nothing_was_confirmed_has_no_limit() {
        assertThatThrownBy(() -> PerfTest.medianRate(Stream.of("Main thread caught exception"), 0))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** As PerfTest 2.22 prints it. */
    private static String second(int n, int confirmed) {
        return "id: test-105001-123, time %s.000 s, sent: 29876 msg/s, returned: 0 msg/s, confirmed: %s msg/s, nacked: 0 msg/s, received: 29870 msg/s, min/median/75th/95th/99th consumer latency: 1/2/3/4/5 ms"
                .formatted(n, confirmed);
    }
}
