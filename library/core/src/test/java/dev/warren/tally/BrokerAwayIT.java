package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BrokerAwayIT {

    private final UUID tally = TallyWorld.aTally();

    @AutoClose
    private final TallyWorld world = new TallyWorld();

    @Test
    void a_service_that_starts_without_a_broker_takes_commands_and_says_everything_later() throws Exception {
        try (var door = world.surroundings.brokerDoor()) {
            door.shut();
            try (var service =
                    new TallyService(world.surroundings.withBroker(door), TallyService.Setup.usual()).start()) {
                await().until(() -> service.path.databaseProblem() == null);
                world.command(service, tally, 3);
                world.command(service, tally, 4);
                assertThat(service.path.isPublishing()).isFalse();
                await().untilAsserted(() ->
                        assertThat(service.consumers.consumerProblem()).contains("Connection refused"));
                assertThat(world.books.outbox()).isEqualTo(2);
                door.open();
                world.ask(tally, 5);
                world.awaitAccountsInOrder();
            }
        }
    }

    @Test
    void a_refused_login_is_said_and_tried_again_until_it_is_put_right() throws Exception {
        String user = "user-of-" + world.surroundings.vhost();
        world.admin.putUser(user, "right", "management");
        world.admin.grant(user, world.surroundings.vhost(), ".*", ".*", ".*");
        try (var service =
                new TallyService(world.surroundings.withLogin(user, "wrong"), TallyService.Setup.usual()).start()) {
            await().untilAsserted(() ->
                    assertThat(service.consumers.consumerProblem()).contains("the broker rejected the user name"));
            await().until(() -> service.path.databaseProblem() == null);
            world.command(service, tally, 3);
            world.admin.putUser(user, "wrong", "management");
            world.ask(tally, 5);
            world.awaitAccountsInOrder();
        } finally {
            world.admin.deleteUser(user);
        }
    }

    @Test
    void connections_that_the_broker_closes_or_the_network_cuts_under_load_lose_nothing() throws Exception {
        try (var door = world.surroundings.brokerDoor();
                var service =
                        new TallyService(world.surroundings.withBroker(door), TallyService.Setup.usual()).start()) {
            service.awaitWorking();
            await().until(() -> {
                world.ask(tally, 1);
                return world.admin.closeConnections(world.surroundings.vhost()) >= 2;
            });
            world.askTimes(100, tally);
            // A cut would hide a service that does not reconnect after the broker has closed its connections.
            world.awaitAccountsInOrder();

            for (int i = 0; i < 300; i++) {
                world.ask(tally, 1);
                if (i % 100 == 50) {
                    door.cut();
                }
            }
            world.awaitAccountsInOrder();
        }
        world.assertQueueIsEmpty();
    }
}
