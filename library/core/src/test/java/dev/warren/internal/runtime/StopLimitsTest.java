package dev.warren.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** {@code StopIT} shows that a stop gives up on work that never ends. This test checks how long it waits first. */
class StopLimitsTest {

    @Test
    void the_waits_of_a_stop_add_up_to_less_than_the_promised_twenty_seconds() {
        assertThat(MessagePath.EFFECTS_AT_STOP.plus(MessagePath.BATCHES_AT_STOP))
                .isLessThan(Duration.ofSeconds(20));
    }
}
