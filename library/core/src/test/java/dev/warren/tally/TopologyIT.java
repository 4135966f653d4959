package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.RabbitAdmin;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody deletes what the service needs on the broker. */
@Order(1)
@Tag("slow")
class TopologyIT {

    private final UUID tally = TallyWorld.aTally();
    private TallyWorld world;
    private TallyService service;

    @BeforeEach
    void start() {
        world = new TallyWorld();
        var setup = TallyService.Setup.usual().with("messaging.bindings-interval", Duration.ofMillis(500));
        service = world.service(setup).start().awaitWorking();
    }

    @AfterEach
    void stop() throws InterruptedException {
        service.close();
        world.close();
    }

    @Test
    void a_lost_binding_is_made_again_and_counted() {
        String queue = TallyService.TALLY.queue();
        int removals = 0;
        // The service lists its bindings and then binds all of them. A removal between the two steps is not counted.
        while (removals < 5 && service.metered("warren.bindings.repaired") == 0) {
            world.unbind("asker.events", queue, TallyWorld.ASKED);
            removals++;
            await().until(() -> isBound(queue, TallyWorld.ASKED));
        }
        world.ask(tally, 3);
        world.awaitAccountsInOrder();
        assertThat(service.metered("warren.bindings.repaired")).isBetween(1.0, (double) removals);
    }

    private boolean isBound(String queue, String routingKey) {
        return world.admin.bindings(world.surroundings.vhost()).stream()
                .anyMatch(binding -> binding.destination().equals(queue)
                        && binding.routingKey().equals(routingKey));
    }

    @Test
    void a_service_without_its_queue_says_so_and_goes_on_when_it_is_back() {
        String queue = TallyService.TALLY.queue();
        await().untilAsserted(() -> assertThat(service.queued(queue)).isZero());
        world.admin.delete("queues/%s/%s".formatted(vhost(), queue));
        await().untilAsserted(() -> assertThat(service.consumers.consumerProblem())
                .contains(queue)
                .contains("import the service's definitions"));
        assertThat(service.consumers.lacksTopology()).isTrue();
        assertThat(service.metered("warren.consuming")).isZero();
        await().untilAsserted(() -> assertThat(service.queued(queue)).isNaN());
        assertThat(service.queued(TallyService.TALLY.deadQueue())).isZero();
        world.importDefinitions();
        await().until(service::works);
        world.ask(tally, 3);
        world.awaitAccountsInOrder();
    }

    @Test
    void what_nobody_hears_stays_in_the_outbox_until_somebody_does() throws Exception {
        world.unbindWitness();
        world.ask(tally, 3);
        await().until(() -> service.metered("warren.messages.returned") >= 2);
        assertThat(world.books.outbox()).isEqualTo(1);
        world.importDefinitions();
        world.awaitAccountsInOrder();
    }

    @Test
    void a_missing_exchange_holds_up_only_what_goes_there() throws Exception {
        world.admin.delete("exchanges/%s/tally.events".formatted(vhost()));
        for (int i = 0; i < 20; i++) {
            service.commands().submit(new TallyInput.Add(tally, 1));
            world.owe(tally, 1);
        }
        world.publish(world.asked(tally, 0));
        await().until(() -> world.wire.take(TallyService.TALLY.deadQueue()) != null);
        world.awaitCounted();
        // The parked copy keeps its row until it is confirmed.
        await().untilAsserted(() -> assertThat(world.books.outbox()).isEqualTo(20));
        world.importDefinitions();
        world.awaitAccountsInOrder();
    }

    /** Why it matters: see the relay. */
    @Test
    void what_the_journal_does_not_get_is_published_on_a_channel_of_its_own() {
        world.askTimes(3, tally);
        world.publish(world.asked(tally, 0));
        await().untilAsserted(() -> assertThat(
                        world.admin.get("vhosts/%s/channels".formatted(vhost())).findValuesAsText("publish"))
                .as("messages by channel: the events, what is parked")
                .contains("3", "1"));
        world.awaitCounted();
    }

    private String vhost() {
        return RabbitAdmin.encoded(world.surroundings.vhost());
    }
}
