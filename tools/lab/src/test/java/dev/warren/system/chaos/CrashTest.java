package dev.warren.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.support.FailPoint;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CrashTest {

    private static final long SEED = 7;

    private static Stream<Crash> all(List<List<Crash>> plan) {
        return plan.stream().flatMap(Collection::stream);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 20})
    void every_point_is_hit_as_often_as_asked(int times) {
        var plan = Crash.schedule(times, SEED);
        for (FailPoint point : FailPoint.ofDeciders()) {
            assertThat(all(plan).filter(crash -> crash.point() == point)).hasSize(times);
        }
    }

    @ParameterizedTest
    @EnumSource
    void every_service_that_has_a_point_is_hit_there(FailPoint point) {
        assertThat(all(Crash.schedule(20, SEED))
                        .filter(crash -> crash.point() == point)
                        .map(Crash::service)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(Crash.servicesWith(point));
    }

    @Test
    void the_services_crash_about_equally_often() {
        var counts = Crash.schedule(20, SEED).stream().map(List::size).toList();
        assertThat(counts).allSatisfy(count -> assertThat(count).isBetween(40, 50));
    }

    @Test
    void a_plan_has_every_crash_and_restarts_each_service_after_its_last() {
        Plan plan = Plan.crashMatrix(SEED, 20, Duration.ZERO);
        var faults = plan.schedule().stream().flatMap(List::stream).toList();

        assertThat(faults)
                .map(it -> Crash.parse(it.target()))
                .isEqualTo(all(Crash.schedule(20, SEED)).toList());
        assertThat(faults).filteredOn(plan::endsSequence).hasSize(4);
    }

    @Test
    void the_seed_replays_the_plan() {
        assertThat(Crash.schedule(20, SEED))
                .isEqualTo(Crash.schedule(20, SEED))
                .isNotEqualTo(Crash.schedule(20, SEED + 1));
    }
}
