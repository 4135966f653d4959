package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.warren.local.TestDatabase;
import dev.warren.messaging.UnavailableException;
import dev.warren.tally.TallyInput.Add;
import dev.warren.tally.TallyService.Setup;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DatabaseAwayIT {

    private final UUID tally = TallyWorld.aTally();

    /** Without tables, so that a service has migrations to apply when its database returns. */
    @AutoClose
    private final TallyWorld world = new TallyWorld(TestDatabase.fresh());

    @AutoClose
    private final Doorway door = world.surroundings.databaseDoor();

    @Test
    void while_the_database_is_away_commands_are_refused_and_messages_wait() throws Exception {
        try (var service = aService().awaitWorking()) {
            world.ask(tally, 1);
            world.awaitCounted();
            door.shut();
            world.askTimes(20, tally);
            assertRefused(service);
            await().until(() -> service.path.databaseProblem() != null);
            assertRefused(service);
            door.open();
            await().until(service::works);
            world.command(service, tally, 5);
            world.awaitAccountsInOrder();
        }
        world.assertQueueIsEmpty();
    }

    @Test
    void a_database_connection_that_breaks_at_any_moment_counts_nothing_twice() throws Exception {
        try (var service = aService().awaitWorking()) {
            for (int i = 0; i < 300; i++) {
                world.ask(tally, 1);
                if (i % 50 == 25) {
                    door.cut();
                }
            }
            world.awaitAccountsInOrder();
        }
        assertThat(world.wire.takeAll(TallyService.TALLY.deadQueue())).isEmpty();
        world.assertQueueIsEmpty();
    }

    @Test
    void a_service_that_starts_without_its_database_waits_for_it() throws Exception {
        door.shut();
        try (var service = aService()) {
            world.ask(tally, 3);
            await().untilAsserted(
                            () -> assertThat(service.path.databaseProblem()).contains("migrations cannot be applied"));
            assertRefused(service);
            door.open();
            world.awaitAccountsInOrder();
            assertThat(service.works()).isTrue();
        }
    }

    private TallyService aService() {
        var setup = Setup.usual().with(TallyService.APPLICATION_SCRIPTS, true);
        return new TallyService(world.surroundings.withDatabase(door), setup).start();
    }

    private void assertRefused(TallyService service) {
        var refused = catchThrowableOfType(ExecutionException.class, () -> service.command(new Add(tally, 1)));
        assertThat(refused).cause().isInstanceOf(UnavailableException.class);
        assertThat(((UnavailableException) refused.getCause()).retryAfter()).isPositive();
    }
}
