package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.events.Message;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A message that cannot be handled is parked with its reason; its neighbours do not notice. */
@Tag("slow")
class PoisonIT {

    private static final String DEAD = TallyService.TALLY.deadQueue();
    private static TallyWorld world;
    private static TallyService service;

    private final UUID tally = TallyWorld.aTally();

    enum Poison {
        NO_JSON("Unrecognized token"),
        UNKNOWN_TYPE("does not consume asker.shouted.v1"),
        UNKNOWN_VERSION("does not consume asker.asked.v2"),
        VIOLATES_ITS_RECORD("tally"),
        NO_HEADERS("cloudEvents:specversion"),
        CONTRADICTION("nothing to add to tally"),
        DECIDER_THROWS("a tally never shrinks"),
        DATABASE_REFUSES("tallies_total_check");

        private final String reason;

        Poison(String reason) {
            this.reason = reason;
        }

        Message from(TallyWorld world, UUID tally) {
            Message healthy = world.asked(tally, 5);
            return switch (this) {
                case NO_JSON -> with(healthy, "no { JSON");
                case UNKNOWN_TYPE -> ofType(healthy, "asker.shouted.v1");
                case UNKNOWN_VERSION -> ofType(healthy, "asker.asked.v2");
                case VIOLATES_ITS_RECORD -> with(healthy, "{\"tally\":null,\"amount\":3}");
                case NO_HEADERS ->
                    with(healthy, healthy.properties().builder().headers(null).build());
                case CONTRADICTION -> world.asked(tally, 0);
                case DECIDER_THROWS -> world.asked(tally, -1);
                case DATABASE_REFUSES -> world.asked(tally, 1_000_000);
            };
        }

        private static Message with(Message message, String body) {
            return new Message(
                    message.id(),
                    message.exchange(),
                    message.routingKey(),
                    message.properties(),
                    body.getBytes(StandardCharsets.UTF_8));
        }

        private static Message with(Message message, BasicProperties properties) {
            return new Message(message.id(), message.exchange(), message.routingKey(), properties, message.body());
        }

        private static Message ofType(Message message, String type) {
            Map<String, Object> headers = new HashMap<>(message.properties().getHeaders());
            headers.put("cloudEvents:type", type);
            return with(
                    message,
                    message.properties().builder().type(type).headers(headers).build());
        }
    }

    @BeforeAll
    static void start() {
        world = new TallyWorld();
        service = world.service().start().awaitWorking();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        service.close();
        world.assertQueueIsEmpty();
        world.close();
    }

    @BeforeEach
    void nothingIsParked() {
        assertThat(world.wire.takeAll(DEAD)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Poison.class)
    void poison_is_parked_with_its_reason_and_those_behind_it_pass_at_once(Poison poison) {
        var other = TallyWorld.aTally();
        Message bad = poison.from(world, tally);
        double retried = service.metered("warren.messages.retried");
        world.ask(tally, 1);
        world.ask(other, 2);
        world.publish(bad);
        world.ask(tally, 3);
        world.ask(other, 4);
        await().untilAsserted(() -> {
            assertThat(world.totals(tally)).containsExactly(1L, 4L);
            assertThat(world.totals(other)).containsExactly(2L, 6L);
        });
        GetResponse parked = awaitParked();
        // Only an exception of the decider is retried. RetryIT shows that other messages pass a retried one.
        assertThat(service.metered("warren.messages.retried") - retried)
                .as("retries")
                .isEqualTo(poison == Poison.DECIDER_THROWS ? 9 : 0);
        assertThat(parked.getBody()).isEqualTo(bad.body());
        assertThat(header(parked, "warren-reason")).contains(poison.reason);
        assertThat(header(parked, "warren-handler")).isEqualTo("tally-service");
        assertThat(header(parked, "warren-exchange")).isEqualTo("asker.events");
        assertThat(header(parked, "warren-routing-key")).isEqualTo(TallyWorld.ASKED);
        assertThat(parked.getProps().getMessageId()).isEqualTo(bad.properties().getMessageId());
        if (bad.properties().getHeaders() != null) {
            bad.properties()
                    .getHeaders()
                    .forEach((name, value) -> assertThat(header(parked, name)).isEqualTo(value.toString()));
        }
        assertThat(world.books.inboxHolds(bad.id())).isFalse();
        world.awaitAccountsInOrder();
    }

    @Test
    void a_type_that_a_newer_release_has_bound_is_put_back_without_an_attempt() {
        String type = "asker.whispered.v1";
        String queue = TallyService.TALLY.queue();
        Message newer = Poison.ofType(world.asked(tally, 5), type);
        world.admin.post(
                "bindings/%s/e/asker.events/q/%s".formatted(world.surroundings.vhost(), queue),
                Map.of("routing_key", type));
        double retried = service.metered("warren.messages.retried");
        String vhost = world.surroundings.vhost();
        world.admin.put("queues/%s/copies".formatted(vhost), Map.of("durable", true));
        world.admin.post(
                "bindings/%s/e/%s/q/copies".formatted(vhost, TallyService.TALLY.ownExchange()),
                Map.of("routing_key", queue));

        // One postponement is left of the minute that it waits for an instance that consumes it.
        world.publish(new Message(
                newer.id(),
                newer.exchange(),
                type,
                Headers.with(newer.properties(), "warren-postponed", 14),
                newer.body()));

        GetResponse parked = awaitParked();
        assertThat(world.wire.takeAll("copies"))
                .extracting(copy -> header(copy, "warren-postponed"))
                .containsExactly("15");
        assertThat(service.metered("warren.messages.retried")).isEqualTo(retried);
        assertThat(header(parked, "warren-attempts")).isEqualTo("1");
        assertThat(header(parked, "warren-reason"))
                .contains("does not consume " + type, "unbind the queue " + queue, "with the routing key " + type);
    }

    @Test
    void what_the_database_refuses_does_not_show_up_with_its_values() {
        world.publish(world.asked(tally, 1_000_777));
        assertThat(header(awaitParked(), "warren-reason"))
                .contains("SQLSTATE 23514")
                .doesNotContain("1000777")
                .doesNotContain(tally.toString());
    }

    @Test
    void a_deadline_that_cannot_be_stored_stands_in_nobodys_way() {
        var stuck = TallyWorld.aTally();
        var overdue = TallyWorld.aTally();
        world.books.overdue(stuck, 999_999);
        world.books.overdue(overdue, 1);
        world.askTimes(10, tally);
        await().untilAsserted(() -> assertThat(world.totals(overdue)).containsExactly(2L));
        await().untilAsserted(() -> assertThat(world.totals(tally)).endsWith(10L));
        assertThat(world.wire.takeAll(DEAD)).isEmpty();
        assertThat(world.books.total(stuck)).isEqualTo(999_999);
    }

    @Test
    void a_body_above_the_limit_is_parked_with_its_first_part_and_those_behind_it_pass() {
        Message healthy = world.asked(tally, 5);
        byte[] body = new byte[Infrastructure.LARGEST_BODY + 1];
        Arrays.fill(body, (byte) 'a');
        world.wire.publish(healthy.exchange(), healthy.routingKey(), healthy.properties(), body);
        world.ask(tally, 1);
        await().untilAsserted(() -> assertThat(world.totals(tally)).containsExactly(1L));
        GetResponse parked = awaitParked();
        assertThat(parked.getBody()).hasSize(MessageSize.FIRST_PART).containsOnly('a');
        assertThat(header(parked, "warren-reason")).contains("2000001 bytes").contains("first 65536");
        assertThat(header(parked, MessageSize.WHOLE_BODY)).isEqualTo("2000001");
        assertThat(header(parked, "cloudEvents:id")).isEqualTo(healthy.id().toString());
    }

    @ParameterizedTest
    @ValueSource(ints = {120_000, 128_000})
    void large_headers_are_kept_whole_in_the_dead_letter(int length) {
        var properties = new BasicProperties.Builder()
                .messageId("large headers")
                .headers(Map.of("note", "n".repeat(length)))
                .build();
        world.wire.publish("asker.events", TallyWorld.ASKED, properties, new byte[0]);
        GetResponse parked = awaitParked();
        assertThat(parked.getProps().getMessageId()).isEqualTo("large headers");
        assertThat(header(parked, "warren-reason")).contains("cloudEvents:specversion");
        assertThat(header(parked, "note")).hasSize(length);
        await().untilAsserted(() -> assertThat(world.books.outbox()).isZero());
    }

    private static GetResponse awaitParked() {
        return await().until(() -> world.wire.take(DEAD), Objects::nonNull);
    }

    private static String header(GetResponse message, String name) {
        return String.valueOf(message.getProps().getHeaders().get(name));
    }
}
