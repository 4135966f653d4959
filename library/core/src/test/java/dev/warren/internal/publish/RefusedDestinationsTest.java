package dev.warren.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import dev.warren.internal.events.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusedDestinationsTest {
    private static final Duration CLAIM_AGE = Duration.ofSeconds(5);

    private final Outgoing outgoing = new Outgoing(10_000) {
        @Override
        public boolean isPublishing() {
            return true;
        }
    };
    private Duration now = Duration.ZERO;
    private final RefusedDestinations refusals = new RefusedDestinations(outgoing, CLAIM_AGE, () -> now.toNanos());

    @Test
    void the_pause_doubles_up_to_its_limit() {
        var pauses = new ArrayList<Long>();
        for (int attempt = 0; attempt < 7; attempt++) {
            Message message = attempt == 0 ? fresh("full") : repeat("full");
            assertThat(refusals.admit(message)).isTrue();
            refusals.landed(message, false);
            pauses.add(pause().toSeconds());
            now = now.plusSeconds(pauses.getLast());
        }
        assertThat(pauses).containsExactly(5L, 5L, 10L, 20L, 40L, 45L, 45L);
    }

    @Test
    void another_instance_probes_with_one_message_and_takes_the_pause_from_its_age() throws Exception {
        now = Duration.ofSeconds(30);
        List<Message> probes = publish(repeats(1000));
        assertThat(probes).hasSize(1);

        refusals.landed(probes.getFirst(), false);

        assertThat(outgoing.takePostponed().values()).hasSize(1000).containsOnly(now.minus(CLAIM_AGE));
        assertThat(refusals.current()).singleElement().asString().contains("'orders'", "'full'");
    }

    @Test
    void confirms_double_the_messages_in_flight_and_end_the_problem() throws Exception {
        refusals.landed(fresh("full"), false);
        now = CLAIM_AGE;
        var rounds = new ArrayList<Integer>();

        for (var sent = publish(repeats(20)); !sent.isEmpty(); sent = publish(List.of())) {
            assertThat(refusals.current()).hasSize(1);
            rounds.add(sent.size());
            sent.forEach(message -> refusals.landed(message, true));
        }

        assertThat(rounds).containsExactly(1, 2, 4, 8, 5);
        assertThat(refusals.current()).isEmpty();
    }

    @Test
    void a_queue_that_is_slow_but_moves_gets_the_shortest_pause() throws Exception {
        now = Duration.ofHours(1);
        refusals.landed(publish(repeats(2)).getFirst(), true);
        refusals.landed(publish(List.of()).getFirst(), false);

        assertThat(pause()).isEqualTo(CLAIM_AGE);
    }

    @Test
    void a_pause_holds_back_neither_first_attempts_nor_other_destinations() {
        refusals.landed(fresh("full"), false);

        assertThat(refusals.admit(repeat("full"))).isFalse();
        assertThat(refusals.admit(fresh("full"))).isTrue();
        assertThat(refusals.admit(repeat("other"))).isTrue();
    }

    @Test
    void a_missing_exchange_holds_back_all_its_messages_and_a_topic_permission_only_those_of_its_key() {
        refusals.closedChannel(fresh("secret"), AMQP.ACCESS_REFUSED, "write access to topic 'secret' refused");
        assertThat(refusals.admit(fresh("secret"))).isFalse();
        assertThat(refusals.admit(fresh("other"))).isTrue();

        refusals.closedChannel(fresh("any"), AMQP.NOT_FOUND, "no exchange 'orders'");
        assertThat(refusals.admit(fresh("other"))).isFalse();
    }

    @Test
    void a_full_queue_with_a_routing_key_for_each_event_is_probed_with_few() throws Exception {
        IntStream.range(0, 1000).forEach(key -> refusals.landed(fresh("key " + key), false));
        now = CLAIM_AGE;

        assertThat(publish(IntStream.range(0, 1000)
                        .mapToObj(key -> repeat("key " + key))
                        .toList()))
                .hasSize(11);
    }

    @Test
    void a_problem_ends_when_another_instance_has_taken_the_messages() {
        refusals.returned(fresh("unbound"));
        assertThat(refusals.current()).singleElement().asString().contains("no queue is bound");

        now = Duration.ofSeconds(30);

        assertThat(refusals.current()).isEmpty();
    }

    /** Returns the messages that the relay would publish now. */
    private List<Message> publish(List<Message> claimed) throws InterruptedException {
        outgoing.offer(claimed);
        var published = new ArrayList<Message>();
        for (Message message; (message = outgoing.next(0)) != null; ) {
            if (refusals.admit(message)) {
                published.add(message);
            }
        }
        return published;
    }

    private Duration pause() {
        return outgoing.takePostponed().values().iterator().next().plus(CLAIM_AGE);
    }

    private List<Message> repeats(int count) {
        return IntStream.range(0, count).mapToObj(number -> repeat("full")).toList();
    }

    /** Its event was published at time zero. */
    private Message repeat(String key) {
        return message(key, Map.of(Outbox.WAITED, now.toMillis()));
    }

    private static Message fresh(String key) {
        return message(key, Map.of());
    }

    private static Message message(String key, Map<String, Object> headers) {
        var properties = new AMQP.BasicProperties.Builder().headers(headers).build();
        return new Message(UUID.randomUUID(), "orders", key, properties, new byte[0]);
    }
}
