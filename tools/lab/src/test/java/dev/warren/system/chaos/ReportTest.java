package dev.warren.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.chaos.Sampler.Sample;
import dev.warren.system.chaos.Schedule.Planned;
import dev.warren.system.chaos.runner.FaultRunner.Applied;
import dev.warren.system.chaos.runner.FaultRunner.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReportTest {

    private final Planned killed =
            new Planned(1, Duration.ofSeconds(10), Kind.BROKER_KILLED, "broker", Duration.ofSeconds(1));

    @Test
    void the_page_shows_the_plot_the_faults_and_how_to_replay_them() {
        assertThat(report(List.of()).html())
                .contains("<svg", "kill -9 of the broker", "./warren chaos --orders 600 --seed 7", "<p>None.</p>");
    }

    @Test
    void what_a_violation_says_is_text_and_no_markup() {
        assertThat(report(List.of("I3 order <x>")).html())
                .contains("<li>I3 order &lt;x&gt;")
                .doesNotContain("<p>None.</p>");
    }

    @Test
    void the_timeline_tells_each_fault_and_the_promised_figures() {
        assertThat(report(List.of()).timeline())
                .anyMatch(line -> line.contains("BROKER_KILLED") && line.contains("no drop in throughput"))
                .anyMatch(line -> line.startsWith("longest recovery after the broker was killed: 0.0 s (target: 30 s"))
                .anyMatch(line -> line.startsWith("longest recovery after a service was killed: not measured"));
    }

    @Test
    void the_last_line_counts_orders_faults_kinds_and_violations() {
        assertThat(report(List.of("I3 order")).summary())
                .isEqualTo("orders 600, faults 1 of 1 kinds, violations 1, seed 7");
    }

    private Report report(List<String> violations) {
        var plan = Plan.chaos(7, List.of(killed), 600, 0, Duration.ofMinutes(1), Duration.ofSeconds(10));
        var samples = LongStream.range(0, 60)
                .mapToObj(second -> new Sample(Duration.ofSeconds(second), 10 * second, 10 * second))
                .toList();
        var done = new Applied<>(killed, Duration.ofSeconds(10), Duration.ofSeconds(18), List.of());
        return new Report(plan, new Result<>(List.of(done), violations), samples, 600);
    }

    /** At ten orders a second, looked at twice a second for a minute; the fault begins after 20 s, the next after 40 s. */
    private static final Duration BEGUN = Duration.ofSeconds(20);

    private static final Duration NEXT = Duration.ofSeconds(40);

    @Test
    void a_fault_that_nobody_notices_is_recovered_from_at_once() {
        assertThat(recovery(second -> 10 * second)).contains(Duration.ZERO);
    }

    @Test
    void a_gap_of_five_seconds_that_is_made_good_afterwards_is_recovered_from_when_as_many_end_as_before() {
        // Nothing ends from 20 to 25; then all that have waited, at double the pace.
        LongUnaryOperator ended = second ->
                second < 20 ? 10 * second : second < 25 ? 200 : Math.min(200 + 20 * (second - 25), 10 * second);
        assertThat(recovery(ended).orElseThrow()).isBetween(Duration.ofSeconds(6), Duration.ofSeconds(8));
    }

    @Test
    void what_lasts_until_the_next_fault_is_not_recovered_from() {
        assertThat(recovery(second -> second < 20 ? 10 * second : 200)).isEmpty();
    }

    @Test
    void a_throughput_below_ninety_five_percent_is_not_recovered_from() {
        assertThat(recovery(second -> second < 20 ? 10 * second : 200 + 9 * (second - 20)))
                .isEmpty();
    }

    @Test
    void when_the_next_fault_comes_too_soon_nothing_is_told() {
        var samples = samples(second -> 10 * second);
        assertThat(Recovery.of(samples, 10, BEGUN, BEGUN.plusMillis(100))).isEmpty();
    }

    private static Optional<Duration> recovery(LongUnaryOperator endedAtSecond) {
        return Recovery.of(samples(endedAtSecond), 10, BEGUN, NEXT);
    }

    private static List<Sample> samples(LongUnaryOperator endedAtSecond) {
        return LongStream.range(0, 60)
                .mapToObj(second ->
                        new Sample(Duration.ofSeconds(second), 10 * second, endedAtSecond.applyAsLong(second)))
                .toList();
    }
}
