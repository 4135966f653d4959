package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RateLimitTest {

    private static final int CALLS = 4;
    private static final long PERIOD = 1_000;

    private long now = Long.MAX_VALUE - 5 * PERIOD;
    private final RateLimit limit = new RateLimit(CALLS, Duration.ofNanos(PERIOD), () -> now);

    @Test
    void a_call_is_refused_exactly_if_the_period_before_it_is_full() {
        long seed = TestSeed.of(RateLimitTest.class);
        var random = new Random(seed);
        var starts = new ArrayList<Long>();
        for (int i = 0; i < 2_000; i++) {
            now += random.nextInt(10) == 0 ? random.nextLong(2 * PERIOD) : random.nextLong(PERIOD / 10);
            boolean hasRoom = starts.stream().filter(it -> now - it < PERIOD).count() < CALLS;

            assertThat(limit.tryReserve(Duration.ZERO)).as("seed %s", seed).isEqualTo(hasRoom);
            if (hasRoom) {
                limit.start();
                starts.add(now);
            }
        }
    }

    @Test
    void a_call_that_waits_before_it_starts_counts_from_its_start() {
        for (int i = 0; i < CALLS; i++) {
            assertThat(limit.tryReserve(Duration.ZERO)).isTrue();
        }
        now += 3 * PERIOD;
        assertThat(limit.room()).isZero();

        limit.start();
        limit.cancel();
        now += PERIOD - 1;
        assertThat(limit.room()).isEqualTo(1);
        now++;
        assertThat(limit.room()).isEqualTo(2);
    }
}
