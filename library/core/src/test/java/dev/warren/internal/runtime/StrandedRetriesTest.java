package dev.warren.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Peers;
import dev.warren.internal.runtime.StrandedRetries.Redirect;
import dev.warren.internal.support.Participant;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StrandedRetriesTest {

    private static final Participant SHOP = new Participant("shop", "shop", Set.of());
    private static final Instant BROKER_SINCE = Instant.parse("2030-01-01T00:00:00Z");
    private static final String TYPE = "shop.job.v1";
    private static final Declared ON_MAIN_QUEUE = handler("", SHOP.queue());
    private static final Declared ON_OWN_QUEUE = handler("", SHOP.handlerQueue(TYPE));
    private static final Declared EXPORT = handler("export", SHOP.handlerQueue("export"));

    @Test
    void all_retries_follow_a_handler_that_has_moved_to_the_main_queue() {
        assertThat(decide(ON_OWN_QUEUE.queue(), Set.of(), Set.of(ON_OWN_QUEUE)))
                .contains(new Redirect(SHOP.queue(), Instant.EPOCH));
    }

    @Test
    void a_running_instance_keeps_the_retries_of_its_queue() {
        assertThat(decide(ON_OWN_QUEUE.queue(), Set.of(ON_OWN_QUEUE), Set.of(ON_OWN_QUEUE)))
                .isEmpty();
    }

    @Test
    void a_stopped_worker_keeps_its_retries_until_it_counts_as_removed() {
        assertThat(decide(EXPORT.queue(), Set.of(), Set.of(EXPORT))).isEmpty();
        assertThat(decide(EXPORT.queue(), Set.of(), Set.of())).contains(new Redirect(SHOP.deadQueue(), BROKER_SINCE));
    }

    @Test
    void the_retries_of_a_queue_that_may_be_for_one_instance_go_to_no_other() {
        assertThat(decide("shop.queue.cache-1.events", Set.of(), Set.of()))
                .contains(new Redirect(SHOP.deadQueue(), BROKER_SINCE));
    }

    @Test
    void nothing_is_redirected_before_the_instances_and_the_broker_are_known() {
        var peers = new Peers(Set.of(ON_MAIN_QUEUE), Set.of(), Set.of(), Instant.EPOCH);

        assertThat(StrandedRetries.decide(SHOP, EXPORT.queue(), peers, Optional.empty()))
                .isEmpty();
        assertThat(StrandedRetries.decide(SHOP, EXPORT.queue(), Peers.NONE, Optional.of(BROKER_SINCE)))
                .isEmpty();
    }

    @Test
    void the_queues_that_every_instance_declares_are_never_given_up() {
        assertThat(decide(SHOP.queue(), Set.of(), Set.of())).isEmpty();
        assertThat(decide(SHOP.deadQueue(), Set.of(), Set.of())).isEmpty();
    }

    @Test
    void a_postponed_message_gets_the_handler_that_its_queue_has_named() {
        var postponed = new BasicProperties.Builder().type(TYPE).build();

        assertThat(StrandedRetries.addressed(SHOP, EXPORT.queue(), postponed).getHeaders())
                .containsEntry("warren-handler", "shop/export")
                .containsEntry("warren-reason", "its queue shop.handler.export.events was deleted");
        assertThat(StrandedRetries.addressed(SHOP, ON_OWN_QUEUE.queue(), postponed)
                        .getHeaders())
                .containsEntry("warren-handler", "shop");
    }

    private static Optional<Redirect> decide(String queue, Set<Declared> running, Set<Declared> lacking) {
        var peers = new Peers(Set.of(ON_MAIN_QUEUE), running, lacking, Instant.EPOCH);
        return StrandedRetries.decide(SHOP, queue, peers, Optional.of(BROKER_SINCE));
    }

    private static Declared handler(String name, String queue) {
        return new Declared(Declared.Kind.HANDLER, name, TYPE, queue);
    }
}
