package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Step;
import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.TestNodes;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetter.Status;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.Redrive;
import dev.warren.messaging.deadletters.RefusedException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Publishing to a broker with a small message limit, a small frame limit or an alarm. */
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class BrokerLimitsIT {
    private static final int LIMIT = 200_000;
    private static RabbitNode node;

    @Event(value = "workshop.drawing.v1", ordered = true)
    record Drawing(String subject, String content) {}

    private final ConnectionFactory broker = new ConnectionFactory();
    private Workshop shop;

    @BeforeAll
    static void start_a_broker() {
        node = TestNodes.dedicated(RabbitInstallation.find().orElseThrow(), "max_message_size = " + LIMIT + "\n");
    }

    @AfterAll
    static void stop_the_broker() {
        node.kill();
    }

    @BeforeEach
    void create_a_vhost() throws Exception {
        shop = new Workshop();
        var vhost = new TestVhost(
                "test-" + UUID.randomUUID(), new TestBroker("127.0.0.1", node.amqpPort(), node.admin(), true));
        node.admin().createVhost(vhost.name());
        broker.setUri(vhost.amqpUri());
    }

    @AfterEach
    void stop_the_service() throws Exception {
        shop.close();
    }

    @Test
    void a_large_event_is_parked_whole_and_is_redriven_to_its_exchange_ahead_of_its_successor() throws Exception {
        Warren warren = shop.start(service()
                .publishes(Drawing.class)
                .on(
                        Drawing.class,
                        (it, transaction) -> Workshop.store(
                                transaction, "drawing " + it.content().length()))
                .on(Step.class, (it, transaction) -> Workshop.store(transaction, "step")));
        try (var connection = broker.newConnection()) {
            var channel = connection.createChannel();
            String neighbour = channel.queueDeclare().getQueue();
            channel.queueBind(neighbour, "workshop.events", "workshop.drawing.v1");

            shop.publish(new Drawing("bridge", "x".repeat(LIMIT)), new Step("bridge", 2), new Job("unrelated"));
            DeadLetter letter = shop.awaitDeadLetters(1).getFirst();
            await().until(() -> shop.texts("select message_id from held_events").size() == 1);
            await().untilAsserted(() -> assertThat(shop.done()).containsExactly("unrelated"));

            assertThat(letter.bodySize()).isGreaterThan(LIMIT);
            assertThat(letter.reason()).contains("cannot be published", String.valueOf(LIMIT));
            assertThat(warren.deadLetters().forecast(Filter.PARKED).skipped()).isOne();
            assertThat(MessageSize.wholeBody(storedProperties())).isEmpty();
            // Earlier releases have stored the size of the whole body in such a dead letter.
            byte[] earlier = WireProperties.write(MessageSize.firstPartOf((int) letter.bodySize(), storedProperties()));
            Sql.transact(shop.database, it -> Sql.update(it, "update dead_letters set properties = ?", earlier));
            assertThat(MessageSize.wholeBody(
                            warren.deadLetters().find(letter.id()).properties()))
                    .isEmpty();
            assertThat(redriveAll(warren).outcome()).contains("1 still parked");
            assertThat(shop.awaitDeadLetters(1).getFirst().id()).isEqualTo(letter.id());

            limitMessagesTo(2 * LIMIT);
            try {
                // The broker applies its limit to new channels.
                warren.close();
                Warren restarted = shop.start(service()
                        .publishes(Drawing.class)
                        .on(
                                Drawing.class,
                                (it, transaction) -> Workshop.store(
                                        transaction, "drawing " + it.content().length()))
                        .on(Step.class, (it, transaction) -> Workshop.store(transaction, "step")));
                assertThat(redriveAll(restarted).status()).isEqualTo(Redrive.Status.DONE);
            } finally {
                limitMessagesTo(LIMIT);
            }

            await().untilAsserted(
                            () -> assertThat(shop.done()).containsExactly("unrelated", "drawing " + LIMIT, "step"));
            var received = channel.basicGet(neighbour, true);
            assertThat(received.getBody()).hasSize((int) letter.bodySize());
            assertThat(received.getProps().getHeaders().keySet())
                    .filteredOn(name -> name.startsWith("warren-"))
                    .containsExactly("warren-zeros");
        }
    }

    @Test
    void a_delayed_event_that_is_too_large_can_be_edited_and_redriven() throws Exception {
        Warren warren = shop.start(service());
        warren.transact(it -> warren.publishAt(Instant.now(), it, new Job("y".repeat(LIMIT))));
        DeadLetter letter = shop.awaitDeadLetters(1).getFirst();

        warren.deadLetters().edit(letter.id(), edit(letter, "{\"name\":\"shorter\"}".getBytes(), Map.of()), "test");
        warren.deadLetters().redrive(letter.id(), false, "test");

        await().untilAsserted(() -> assertThat(shop.done()).containsExactly("shorter"));
        await().until(() -> warren.deadLetters().find(letter.id()).status() == Status.HANDLED);
    }

    @Test
    void a_row_above_the_limit_of_the_library_is_parked_whole_and_no_part_of_it_is_published() throws Exception {
        shop.start(service());
        var row = message(new byte[MessageSize.LARGEST_BODY + 1]);
        insert(row);

        DeadLetter letter = shop.awaitDeadLetters(1).getFirst();

        assertThat(letter.bodySize()).isEqualTo(row.body().length);
        assertThat(letter.reason()).contains("the limit is " + MessageSize.LARGEST_BODY);
    }

    @Test
    void a_copy_whose_failure_headers_exceed_the_frame_is_parked_whole_and_is_redriven_to_its_handler()
            throws Exception {
        broker.setRequestedFrameMax(8192);
        var fails = new AtomicBoolean(true);
        Warren warren = shop.start(shop.service().broker(broker).on(Job.class, (job, transaction) -> {
            if (fails.get()) {
                throw new IllegalStateException("no stock ".repeat(100));
            }
            Workshop.store(transaction, job.name());
        }));
        String note = "n".repeat(6500);
        warren.transact(it -> {
            warren.publish(it, new Job("long"), Map.of("note", note));
            return note;
        });

        DeadLetter letter = shop.awaitDeadLetters(1).getFirst();
        assertThat(letter.handler()).isEqualTo("workshop");
        assertThat(letter.reason()).contains("no stock");
        assertThat(letter.properties().getHeaders().get("note")).hasToString(note);

        fails.set(false);
        warren.deadLetters().redrive(letter.id(), false, "test");
        await().untilAsserted(() -> assertThat(shop.done()).containsExactly("long"));
    }

    @Test
    void an_event_that_an_older_release_has_cut_is_redriven_only_with_a_new_body_and_to_its_exchange()
            throws Exception {
        Warren warren = shop.start(service());
        var participant = new Participant("workshop", "workshop", Set.of());
        Message first = message(new byte[MessageSize.FIRST_PART]);
        Map<String, Object> headers = Map.ofEntries(
                Map.entry("warren-unpublishable", true),
                Map.entry("warren-exchange", first.exchange()),
                Map.entry("warren-routing-key", first.routingKey()),
                Map.entry("warren-handler", "workshop"),
                Map.entry("warren-reason", "the message cannot be published to the broker: too large"),
                Map.entry(MessageSize.WHOLE_BODY, LIMIT + 1L));
        var properties = first.properties().builder().headers(headers).build();
        insert(new Message(first.id(), participant.ownExchange(), participant.deadQueue(), properties, first.body()));
        DeadLetter cut = shop.awaitDeadLetters(1).getFirst();
        var letters = warren.deadLetters();

        DeadLetter edited = letters.edit(
                cut.id(), edit(cut, cut.body(), Collections.singletonMap(MessageSize.WHOLE_BODY, null)), "test");
        assertThatThrownBy(() -> letters.redrive(cut.id(), true, "test"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("holds only the first");

        try (var connection = broker.newConnection()) {
            var channel = connection.createChannel();
            String neighbour = channel.queueDeclare().getQueue();
            channel.queueBind(neighbour, "workshop.events", "workshop.note.v1");
            letters.edit(cut.id(), edit(edited, "{ }".getBytes(), Map.of()), "test");
            letters.redrive(cut.id(), false, "test");

            await().until(() -> letters.find(cut.id()).status() == Status.HANDLED);
            assertThat(channel.basicGet(neighbour, true).getBody()).hasSize(3);
        }
    }

    @Test
    void an_alarm_that_outlasts_every_deadline_causes_no_new_connection_and_no_duplicate() throws Exception {
        broker.setRequestedHeartbeat(2);
        broker.setClientProperties(Map.of());
        Warren warren = shop.start(service().set("messaging.outbox.confirm-timeout", Duration.ofSeconds(3)));
        try (var connection = broker.newConnection()) {
            var channel = connection.createChannel();
            String neighbour = channel.queueDeclare().getQueue();
            channel.queueBind(neighbour, "workshop.events", "workshop.job.v1");
            control("set_vm_memory_high_watermark", "0");
            try {
                shop.publish(IntStream.range(0, 60)
                        .mapToObj(it -> new Job(it + " ".repeat(LIMIT - 100)))
                        .toArray());
                await().during(Duration.ofSeconds(13))
                        .until(() -> warren.health().get("broker").toString().startsWith("blocked"));
            } finally {
                control("set_vm_memory_high_watermark", "0.6");
            }

            await().until(() -> shop.done().size() == 60
                    && shop.texts("select id from outbox").isEmpty());
            assertThat(channel.messageCount(neighbour)).isEqualTo(60);
        }
    }

    private WarrenBuilder service() {
        return shop.service()
                .broker(broker)
                .on(
                        Job.class,
                        (job, transaction) ->
                                Workshop.store(transaction, job.name().strip()));
    }

    private static Redrive redriveAll(Warren warren) throws Exception {
        UUID id = warren.deadLetters().redrive(Filter.PARKED, false, "test").id();
        return await().until(() -> warren.deadLetters().findRedrive(id), it -> it.status() != Redrive.Status.RUNNING);
    }

    private static Edit edit(DeadLetter letter, byte[] body, Map<String, String> headers) {
        return new Edit(
                letter.version(), Optional.of(body), Optional.empty(), Optional.empty(), Optional.empty(), headers);
    }

    private static Message message(byte[] body) {
        UUID id = UUID.randomUUID();
        var properties = new BasicProperties.Builder()
                .messageId(id.toString())
                .type("workshop.note.v1")
                .build();
        return new Message(id, "workshop.events", "workshop.note.v1", properties, body);
    }

    private void insert(Message row) throws Exception {
        Sql.transact(shop.database, transaction -> {
            new Outbox().insert(transaction, List.of(row), Instant.EPOCH);
            return row;
        });
    }

    private BasicProperties storedProperties() throws Exception {
        return Sql.select(
                        shop.database,
                        "select properties from dead_letters",
                        row -> WireProperties.read(row.bytes("properties")))
                .getFirst();
    }

    /** RabbitMQ 3 reads the first of these settings, and RabbitMQ 4 the second. */
    private static void limitMessagesTo(int bytes) {
        control(
                "eval",
                "application:set_env(rabbit, max_message_size, %1$s), persistent_term:put(max_message_size, %1$s)."
                        .formatted(bytes));
    }

    private static void control(String... words) {
        node.control(RabbitInstallation.find().orElseThrow(), words);
    }
}
