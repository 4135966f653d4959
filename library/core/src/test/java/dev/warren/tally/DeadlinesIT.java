package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.tally.TallyInput.Add;
import dev.warren.tally.TallyInput.AddLater;
import dev.warren.tally.TallyService.Setup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DeadlinesIT {

    private static final Duration TERM = Await.LIMIT;
    private static final Duration OUTAGE = Duration.ofMinutes(10);

    /** Longer, it would be taken for an outage. */
    private static final Duration STEP = Duration.ofSeconds(4);

    private final UUID tally = TallyWorld.aTally();
    private final ShiftedClock clock = new ShiftedClock();

    @AutoClose
    private final TallyWorld world = new TallyWorld();

    @AutoClose
    private final Doorway door = world.surroundings.brokerDoor();

    @Test
    void deadlines_wait_while_nothing_can_be_published_and_then_move_by_the_outage_once() throws Exception {
        try (var one = aService(Setup.usual());
                var other = aService(Setup.usual())) {
            one.awaitWorking();
            other.awaitWorking();
            one.command(new AddLater(tally, TERM));
            Instant before = world.books.deadline(tally);
            door.shut();
            await().until(() -> !one.path.isPublishing() && !other.path.isPublishing());
            clock.advance(OUTAGE);
            // Answered in batches that had room for deadlines and the time to look for them.
            for (int i = 0; i < 3; i++) {
                one.command(new Add(TallyWorld.aTally(), 1));
                other.command(new Add(TallyWorld.aTally(), 1));
                clock.advance(Duration.ofSeconds(1));
            }
            assertThat(world.books.total(tally)).isZero();
            door.open();
            one.awaitWorking();
            other.awaitWorking();
            await().until(() -> world.books.deadline(tally).isAfter(before));
            one.command(new Add(TallyWorld.aTally(), 1));
            other.command(new Add(TallyWorld.aTally(), 1));
            assertThat(Duration.between(before, world.books.deadline(tally)))
                    .isGreaterThanOrEqualTo(OUTAGE)
                    .isLessThan(OUTAGE.multipliedBy(2));
            assertThat(world.books.total(tally)).isZero();
            await().pollDelay(Duration.ofMillis(10))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> {
                        one.command(new Add(TallyWorld.aTally(), 1));
                        clock.advance(STEP);
                        return world.books.total(tally) == 1;
                    });
        }
    }

    @Test
    void an_outage_is_counted_though_the_clock_was_set_back_before() throws Exception {
        try (var service = aService(Setup.usual())) {
            service.awaitWorking();
            clock.advance(Duration.ofHours(-1));
            service.command(new AddLater(tally, TERM));
            Instant before = world.books.deadline(tally);
            await().until(() -> !world.books.lastPublished().isAfter(clock.instant()));
            door.shut();
            await().until(() -> !service.path.isPublishing());
            clock.advance(OUTAGE);
            door.open();
            service.awaitWorking();
            await().until(() -> world.books.deadline(tally).isAfter(before));
            assertThat(world.books.total(tally)).isZero();
        }
    }

    @Test
    void a_backlog_is_worked_off_before_a_deadline_passes() throws Exception {
        try (var service = aService(Setup.usual().inBatches(1, 1))) {
            service.awaitWorking();
            service.command(new AddLater(tally, Duration.ofSeconds(1)));
            List<CompletableFuture<Tally>> backlog = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                backlog.add(service.commands().submit(new Add(tally, 1000)));
            }
            clock.advance(Duration.ofSeconds(2));
            assertThat(backlog.getLast()
                            .get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)
                            .total())
                    .isEqualTo(200_000);
            await().until(() -> world.books.total(tally) == 200_001);
        }
    }

    private TallyService aService(Setup setup) {
        return new TallyService(world.surroundings.withBroker(door), setup.with(clock)).start();
    }
}
