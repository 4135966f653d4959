package dev.warren.internal.decider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.tally.ShiftedClock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DependencyTest {

    private static final Duration PROBE_INTERVAL = Duration.ofMinutes(2);

    private final ShiftedClock clock = new ShiftedClock();
    private Optional<String> trouble = Optional.empty();
    private final Dependency dependency = new Dependency("the-world", PROBE_INTERVAL, clock, () -> trouble);

    private void calls(int times, boolean answered) {
        for (int i = 0; i < times; i++) {
            assertThat(dependency.mayBeCalled()).isTrue();
            dependency.called(answered);
        }
    }

    @Test
    void a_few_outages_do_not_make_it_down() {
        calls(9, false);
        assertThat(dependency.isUp()).isTrue();
    }

    @Test
    void one_that_does_half_of_its_work_is_up() {
        for (int i = 0; i < 50; i++) {
            calls(1, true);
            calls(1, false);
        }
        assertThat(dependency.isUp()).isTrue();
    }

    @Test
    void one_that_is_down_gets_a_single_call_per_interval() {
        calls(10, false);
        for (int i = 0; i < 3; i++) {
            clock.advance(PROBE_INTERVAL);
            assertThat(dependency.awaitsProbe()).isTrue();
            assertThat(dependency.mayBeCalled()).isTrue();
            assertThat(dependency.mayBeCalled()).isFalse();
            dependency.called(false);
            assertThat(dependency.isUp()).isFalse();
            assertThat(dependency.mayBeCalled()).isFalse();
        }
    }

    @Test
    void a_probe_that_was_not_made_leaves_the_way_open_for_another() {
        calls(10, false);
        clock.advance(PROBE_INTERVAL);
        assertThat(dependency.mayBeCalled()).isTrue();
        dependency.notCalled();
        calls(1, true);
        assertThat(dependency.isUp()).isTrue();
    }

    @Test
    void people_are_told_of_trouble_before_the_breaker_opens() {
        dependency.called(false);
        assertThat(dependency.describe()).isEqualTo("failing: the last call got no response");
        dependency.called(true);
        assertThat(dependency.describe()).isEqualTo("up");
        trouble = Optional.of("it is switched off");
        assertThat(dependency.describe()).isEqualTo("failing: it is switched off");
    }
}
