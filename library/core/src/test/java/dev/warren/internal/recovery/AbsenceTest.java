package dev.warren.internal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AbsenceTest {

    private final Absence absence = new Absence();
    private long now;

    private long secondsAfter(long missing, long depth, Object... unacknowledged) {
        return secondsAfter(LongStream.range(0, missing), depth, unacknowledged);
    }

    private long secondsAfter(LongStream ids, long depth, Object... unacknowledged) {
        Set<UUID> missing = ids.mapToObj(it -> new UUID(0, it)).collect(Collectors.toSet());
        now += Duration.ofSeconds(1).toNanos();
        return absence.update(Map.of("queue", new Absence.Sample(missing, depth, Set.of(unacknowledged))), now)
                .toSeconds();
    }

    @Test
    void events_are_absent_while_their_ids_stay_the_same_and_exceed_the_queue() {
        assertThat(List.of(secondsAfter(5, 0), secondsAfter(5, 4, "a"), secondsAfter(5, 0, "b")))
                .containsExactly(0L, 1L, 2L);
    }

    @Test
    void a_falling_count_is_a_backlog() {
        assertThat(List.of(secondsAfter(5, 0), secondsAfter(4, 0), secondsAfter(3, 0)))
                .containsOnly(0L);
    }

    @Test
    void a_retry_that_one_sample_overlooks_is_not_absent() {
        assertThat(List.of(secondsAfter(1, 1), secondsAfter(1, 0), secondsAfter(1, 1)))
                .containsOnly(0L);
    }

    @Test
    void events_behind_a_slow_handler_are_not_absent() {
        assertThat(List.of(secondsAfter(3, 0, "slow"), secondsAfter(3, 0, "slow")))
                .containsOnly(0L);
    }

    @Test
    void retries_that_take_turns_are_not_absent_and_hide_no_lost_event() {
        assertThat(LongStream.range(1, 4).map(it -> secondsAfter(LongStream.of(it), 0)))
                .containsOnly(0L);
        assertThat(LongStream.range(4, 8).map(it -> secondsAfter(LongStream.of(0, it), 0)))
                .containsExactly(0L, 0L, 1L, 2L);
    }
}
