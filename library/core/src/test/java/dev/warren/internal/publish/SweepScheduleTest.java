package dev.warren.internal.publish;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SweepScheduleTest {

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final SweepSchedule schedule = new SweepSchedule();

    @Test
    void it_polls_once_a_second() {
        assertThat(pollsUntil(3)).containsExactly(0, 1, 2, 3);
        assertThat(schedule.beginRound(START.plusMillis(3500), true)).isFalse();
    }

    @Test
    void an_idle_sweep_polls_every_four_seconds() {
        becomeIdle();

        assertThat(pollsUntil(9)).containsExactly(4, 8);
    }

    @Test
    void the_check_of_another_job_replaces_an_idle_poll() {
        becomeIdle();
        schedule.foundEmpty(START.plusSeconds(3));

        assertThat(schedule.beginRound(START.plusSeconds(7), true)).isFalse();
        assertThat(schedule.beginRound(START.plusSeconds(8), true)).isTrue();
    }

    @Test
    void only_the_first_message_wakes_an_idle_sweep() {
        becomeIdle();

        assertThat(schedule.messagesCommitted(() -> true)).isTrue();
        assertThat(schedule.messagesCommitted(() -> true)).isFalse();
    }

    @Test
    void a_retry_shortens_the_pause_and_is_claimed_in_the_round_after_it_is_due() {
        becomeIdle();

        assertThat(schedule.claimAt(START.plusMillis(310))).isTrue();
        assertThat(schedule.claimAt(START.plusMillis(340))).isFalse();
        assertThat(schedule.claimAt(START.plusMillis(900))).isFalse();
        assertThat(schedule.pause(START, false, true)).isEqualTo(ofMillis(350));

        schedule.beginRound(START.plusMillis(349), true);
        assertThat(schedule.expectsRows).isFalse();
        schedule.beginRound(START.plusMillis(350), true);
        assertThat(schedule.expectsRows).isTrue();
    }

    @Test
    void it_polls_at_once_when_the_broker_is_back() {
        schedule.beginRound(START, false);

        assertThat(schedule.beginRound(START.plusMillis(1), true)).isTrue();
    }

    @Test
    void a_clock_that_is_set_back_makes_it_correct_the_claims() {
        schedule.beginRound(START, true);
        schedule.mayHaveFutureClaims = false;

        assertThat(schedule.beginRound(START.minusSeconds(3600), true)).isTrue();
        assertThat(schedule.mayHaveFutureClaims).isTrue();
    }

    @Test
    void under_a_steady_light_load_the_polls_delete_the_confirmed_rows() {
        assertThat(IntStream.range(0, 5)).noneMatch(round -> schedule.deletesNow(true, true, 10, true));

        assertThat(schedule.pause(START, false, true)).isEqualTo(ofSeconds(1));
        assertThat(schedule.pause(START, true, true)).isEqualTo(ofMillis(200));
        assertThat(schedule.messagesCommitted(() -> false)).isTrue();
        assertThat(schedule.deletesNow(false, true, 10, false)).isTrue();
    }

    private void becomeIdle() {
        schedule.beginRound(START, true);
        schedule.polls.begin();
        schedule.polls.foundNothing();
    }

    private IntStream pollsUntil(int second) {
        return IntStream.rangeClosed(0, second).filter(it -> schedule.beginRound(START.plusSeconds(it), true));
    }
}
