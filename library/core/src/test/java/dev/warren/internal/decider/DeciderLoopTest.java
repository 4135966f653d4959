package dev.warren.internal.decider;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeciderLoopTest {

    private static final int MOST = 256;
    private static final Duration TOOK = Duration.ofMillis(10);

    @Test
    void it_pauses_after_a_batch_but_not_after_a_single_input_or_a_full_batch() {
        assertThat(DeciderLoop.rest(2, MOST, TOOK)).isEqualTo(Duration.ofMillis(20));
        assertThat(DeciderLoop.rest(1, MOST, TOOK)).isZero();
        assertThat(DeciderLoop.rest(MOST, MOST, TOOK)).isZero();
    }

    @Test
    void neither_a_stalled_database_nor_a_clock_that_is_set_back_makes_it_rest_for_long() {
        assertThat(DeciderLoop.rest(8, MOST, Duration.ofMinutes(1))).isEqualTo(Duration.ofMillis(50));
        assertThat(DeciderLoop.rest(8, MOST, TOOK.negated())).isZero();
    }
}
