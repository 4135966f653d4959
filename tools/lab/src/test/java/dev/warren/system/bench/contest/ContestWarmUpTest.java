package dev.warren.system.bench.contest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.bench.contest.ContestWarmUp.Step;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ContestWarmUpTest {

    private final ContestWarmUp warmUp = new ContestWarmUp(Duration.ofSeconds(60));

    @Test
    void the_warm_up_continues_until_two_steps_bring_no_gain() {
        steps(10, 300, 600, 900, 880);
        assertThat(warmUp.isOver()).isFalse();

        steps(10, 930);

        assertThat(warmUp.isOver()).isTrue();
        assertThat(ContestWarmUp.line("peer", warmUp.figures()))
                .isEqualTo("peer was steady after 50 s of warm-up: rates [300,600,900,880,930],"
                        + " JIT compiler 10% busy at the end");
    }

    @Test
    void a_flat_rate_is_not_steady_while_the_compiler_is_busy() {
        steps(90, 500, 500, 500, 500);

        assertThat(warmUp.isOver()).isFalse();
    }

    @Test
    void a_contestant_that_still_gains_at_the_limit_is_reported() {
        steps(10, 100, 200, 300, 400, 500, 600);

        assertThat(warmUp.isOver()).isTrue();
        assertThat(ContestWarmUp.line("peer", warmUp.figures())).startsWith("peer had NOT settled after 60 s");
    }

    private void steps(int compilingPercent, double... rates) {
        for (double rate : rates) {
            warmUp.add(new Step(rate, Duration.ofSeconds(10), Duration.ofMillis(100L * compilingPercent)));
        }
    }
}
