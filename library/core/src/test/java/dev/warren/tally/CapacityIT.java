package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.messaging.UnavailableException;
import dev.warren.tally.TallyInput.Add;
import dev.warren.tally.TallyService.Setup;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CapacityIT {

    @Test
    void a_full_outbox_refuses_commands_until_the_broker_has_taken_it() throws Exception {
        var tally = TallyWorld.aTally();
        try (var world = new TallyWorld();
                var door = world.surroundings.brokerDoor();
                var service = new TallyService(
                                world.surroundings.withBroker(door),
                                Setup.usual().with("messaging.outbox.capacity", 10))
                        .start()
                        .awaitWorking()) {
            door.shut();
            await().pollDelay(Duration.ofMillis(20))
                    .pollInterval(Duration.ofMillis(20))
                    .untilAsserted(() -> {
                        try {
                            world.command(service, tally, 1);
                            assertThat(false).as("refused").isTrue();
                        } catch (ExecutionException e) {
                            assertThat(e)
                                    .cause()
                                    .isInstanceOf(UnavailableException.class)
                                    .hasMessageContaining("messaging.outbox.capacity");
                        }
                    });
            assertThat(world.books.outbox()).isGreaterThanOrEqualTo(10);
            door.open();
            world.awaitAccountsInOrder();
            await().ignoreExceptions().untilAsserted(() -> {
                world.command(service, tally, 1);
            });
            world.awaitAccountsInOrder();
        }
    }

    @Test
    void a_backlog_larger_than_the_memory_goes_out_completely() throws Exception {
        var tally = TallyWorld.aTally();
        try (var world = new TallyWorld();
                var door = world.surroundings.brokerDoor();
                var service = new TallyService(
                                world.surroundings.withBroker(door),
                                Setup.usual().with("messaging.outbox.memory", 50))
                        .start()
                        .awaitWorking()) {
            door.shut();
            for (int i = 0; i < 1500; i++) {
                service.commands().submit(new Add(tally, 1));
                world.owe(tally, 1);
            }
            world.awaitCounted();
            door.open();

            await().until(() -> world.books.outbox() == 0);
            world.awaitAccountsInOrder();
        }
    }
}
