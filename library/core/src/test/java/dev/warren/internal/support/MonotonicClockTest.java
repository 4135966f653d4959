package dev.warren.internal.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MonotonicClockTest {

    private static final Instant START = Instant.parse("2026-10-25T00:59:59Z");

    private Instant machine = START;
    private final MonotonicClock clock = new MonotonicClock(() -> machine);

    @Test
    void it_goes_as_the_other_goes_and_never_back_with_it() {
        pass(Duration.ofSeconds(2));
        assertThat(clock.instant()).isEqualTo(START.plusSeconds(2));

        pass(Duration.ofHours(-1));
        assertThat(clock.instant()).isEqualTo(START.plusSeconds(2));

        pass(Duration.ofSeconds(3));
        assertThat(clock.instant()).isEqualTo(START.plusSeconds(5));
    }

    private void pass(Duration time) {
        machine = machine.plus(time);
    }
}
