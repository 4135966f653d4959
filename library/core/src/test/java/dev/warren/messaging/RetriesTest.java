package dev.warren.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetriesTest {

    @Test
    void pauses_follow_each_other_until_there_is_none_left() {
        var retries = Retries.times(2, Duration.ofSeconds(1)).then(1, Duration.ofMinutes(1));

        assertThat(LongStream.rangeClosed(1, 4)
                        .mapToObj(attempt -> retries.delayAfter(attempt).orElse(null)))
                .containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofMinutes(1), null);
    }

    @Test
    void exponential_delays_double_up_to_their_limit_and_vary_within_the_upper_half() {
        var retries = Retries.exponential(100, Duration.ofMillis(100), Duration.ofSeconds(1));

        Map.of(1, 100L, 2, 200L, 4, 800L, 5, 1_000L, 100, 1_000L).forEach((attempt, step) -> {
            var delays = Stream.generate(
                            () -> retries.delayAfter(attempt).orElseThrow().toMillis())
                    .limit(200)
                    .collect(Collectors.toSet());
            assertThat(delays).hasSizeGreaterThan(1).allMatch(it -> it >= step / 2 && it <= step);
        });
        assertThat(retries.delayAfter(101)).isEmpty();
    }

    @Test
    void an_excluded_type_includes_its_subtypes_and_survives_further_retries() {
        var retries = Retries.DEFAULT.except(IllegalArgumentException.class).then(1, Duration.ofHours(1));

        assertThat(retries.excludes(new NumberFormatException())).isTrue();
        assertThat(retries.excludes(new IllegalStateException())).isFalse();
        assertThat(Retries.DEFAULT.excludes(new NumberFormatException())).isFalse();
    }

    @Test
    void impossible_delays_are_refused_with_their_value() {
        assertThatThrownBy(() -> Retries.times(1, Duration.ZERO))
                .hasMessage("A retry delay must be 1ms..7d but was 0s");
        assertThatThrownBy(() -> Retries.times(4, Duration.ofDays(2)))
                .hasMessageContaining("7 days, but their total was 8d");
        assertThatThrownBy(() -> Retries.exponential(3, Duration.ofSeconds(2), Duration.ofSeconds(1)))
                .hasMessageContaining("2s, but was 1s");
    }

    @Test
    void more_than_the_inbox_outlasts_are_refused() {
        assertThatThrownBy(() -> Retries.DEFAULT.then(Integer.MAX_VALUE, Duration.ofMinutes(1)))
                .hasMessage("times must be 1..9991 but was 2147483647");
    }
}
