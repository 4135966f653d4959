package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.support.FailPoint;
import dev.warren.tally.TallyInput.AddLater;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A process dies; another goes on; nothing is lost and nothing is counted twice. */
@Order(1)
@Tag("slow")
class CrashIT {

    private static final int HALTED = 137;

    private final UUID[] tallies = Stream.generate(TallyWorld::aTally).limit(3).toArray(UUID[]::new);

    @AutoClose
    private final TallyWorld world = new TallyWorld();

    @ParameterizedTest
    @CsvSource({"BEFORE_COMMIT, 2", "AFTER_COMMIT, 2", "AFTER_PUBLISH, 40", "AFTER_CONFIRM, 40"})
    void a_crash_at_a_named_point_loses_nothing_and_counts_nothing_twice(FailPoint point, int times) throws Exception {
        ask(100);
        try (var dying = TallyProcess.dyingAt(point, times, world.surroundings)) {
            assertThat(dying.awaitEnd()).isEqualTo(HALTED);
        }
        try (var next = world.service().start()) {
            world.awaitAccountsInOrder();
        }
        world.assertQueueIsEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = FailPoint.class,
            names = {"BEFORE_DEADLINE_COMMIT", "AFTER_DEADLINE_COMMIT"})
    void a_crash_while_a_deadline_is_decided_lets_it_pass_exactly_once(FailPoint point) throws Exception {
        try (var service = world.service().start().awaitWorking()) {
            service.command(new AddLater(tallies[0], Duration.ofSeconds(1)));
        }
        world.owe(tallies[0], 1);
        try (var dying = TallyProcess.dyingAt(point, 1, world.surroundings)) {
            assertThat(dying.awaitEnd()).isEqualTo(HALTED);
        }
        try (var next = world.service().start()) {
            world.awaitAccountsInOrder();
        }
    }

    private void ask(int times) {
        for (int i = 0; i < times; i++) {
            world.ask(tallies[i % tallies.length], i + 1);
        }
    }
}
