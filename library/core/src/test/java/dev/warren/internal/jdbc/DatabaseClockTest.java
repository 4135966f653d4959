package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseClockTest {

    private static final Instant TRUE_TIME = Instant.parse("2026-03-29T00:59:30Z");

    /** Every answer of the database arrives at this moment, so the speed of the test changes nothing. */
    private final long start = System.nanoTime();

    private Instant machine = TRUE_TIME;
    private final DatabaseClock clock = new DatabaseClock(((InstantSource) () -> machine).withZone(ZoneOffset.UTC));

    @Test
    void it_is_the_machines_own_until_the_database_was_asked() {
        assertThat(clock.instant()).isEqualTo(TRUE_TIME);
        assertThat(clock.isShared()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT20M", "-PT20M", "PT-1H", "P400D"})
    void a_machine_whose_clock_is_wrong_goes_by_the_databases_and_says_so(Duration wrong) {
        machine = TRUE_TIME.plus(wrong);
        hear(TRUE_TIME, Duration.ZERO);

        assertTimeIs(TRUE_TIME);
        assertThat(clock.problem())
                .isEqualTo("%s s %s the database clock, which Warren uses instead; synchronize this machine with NTP"
                        .formatted(wrong.abs().toSeconds(), wrong.isNegative() ? "behind" : "ahead of"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT1H", "PT-1H", "PT-20M"})
    void a_clock_that_is_set_while_the_service_runs_moves_no_time(Duration jump) {
        hear(TRUE_TIME, Duration.ZERO);
        machine = machine.plus(jump);

        assertTimeIs(TRUE_TIME);
        hear(TRUE_TIME, Duration.ZERO);
        assertTimeIs(TRUE_TIME);
        assertThat(clock.problem()).contains(jump.abs().toSeconds() + " s");

        machine = TRUE_TIME;
        hear(TRUE_TIME, Duration.ZERO);
        assertThat(clock.problem()).isNull();
    }

    @Test
    void a_few_seconds_are_no_trouble() {
        machine = TRUE_TIME.plusSeconds(3);
        hear(TRUE_TIME, Duration.ZERO);

        assertThat(clock.problem()).isNull();
        assertTimeIs(TRUE_TIME);
    }

    @Test
    void half_of_the_way_to_the_database_is_taken_off() {
        hear(TRUE_TIME, Duration.ofSeconds(4));

        assertTimeIs(TRUE_TIME.plusSeconds(2));
    }

    @Test
    void a_slow_answer_moves_no_time_but_a_database_that_was_set_does() {
        hear(TRUE_TIME, Duration.ZERO);
        // Said at the beginning of the four seconds that it took.
        hear(TRUE_TIME.minusSeconds(3), Duration.ofSeconds(4));
        assertTimeIs(TRUE_TIME);

        hear(TRUE_TIME.plusSeconds(3600), Duration.ZERO);
        assertTimeIs(TRUE_TIME.plusSeconds(3600));
    }

    @Test
    void a_database_clock_that_is_set_back_is_reported_until_it_reaches_its_former_time() {
        hear(TRUE_TIME.plusSeconds(7200), Duration.ZERO);

        hear(TRUE_TIME, Duration.ZERO);
        assertThat(clock.problem())
                .startsWith("CLOCK_SET_BACK")
                .contains("from 2026-03-29T02:59:30Z to 2026-03-29T00:59:30Z");

        machine = TRUE_TIME.plusSeconds(7201);
        hear(machine, Duration.ZERO);
        assertThat(clock.problem()).isNull();
    }

    @Test
    void the_correction_of_a_slow_first_answer_is_no_step_back() {
        hear(TRUE_TIME, Duration.ofSeconds(40));
        hear(TRUE_TIME, Duration.ZERO);

        assertThat(clock.problem()).isNull();
    }

    /** The database says a time, and its answer has taken so long. */
    private void hear(Instant told, Duration taken) {
        clock.learn(told, start - taken.toNanos(), start);
    }

    /** But for what the test has taken. */
    private void assertTimeIs(Instant expected) {
        Instant earliest = expected.plusNanos(System.nanoTime() - start);
        Instant actual = clock.instant();
        Instant latest = expected.plusNanos(System.nanoTime() - start);
        assertThat(actual).isBetween(earliest, latest);
    }
}
