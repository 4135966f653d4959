package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.Headers;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service that joins a broker whose exchanges, queues and plain JSON messages belong to other teams. */
@Tag("slow")
class ExistingBrokerIT {

    @Event(
            value = "payment.made.v1",
            aliases = {"com.acme.Paid", "payments.made", "urn:message:Acme:Paid"})
    record Paid(String name, @Nullable BigDecimal amount) {}

    @Event("payment.refunded.v1")
    record Refunded(String name) {}

    private final Workshop workshop = new Workshop();
    private final com.rabbitmq.client.Connection connection;
    private final Channel channel;

    ExistingBrokerIT() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(workshop.vhost.amqpUri());
        connection = factory.newConnection();
        channel = connection.createChannel();
        channel.exchangeDeclare("legacy", "topic", true);
        channel.queueDeclare("legacy.paid", true, false, false, Map.of("x-max-priority", 5));
        // A duplicate must show as a second row, not as a constraint violation.
        workshop.execute("alter table done drop constraint done_name_key");
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
        workshop.close();
    }

    private WarrenBuilder storing() {
        return workshop.service().on(Paid.class, (paid, transaction) -> Workshop.store(transaction, paid.name()));
    }

    private void send(String exchange, String key, BasicProperties.Builder properties, String body) throws IOException {
        channel.basicPublish(
                exchange, key, properties.build(), body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static BasicProperties.Builder id(@Nullable String id) {
        return new BasicProperties.Builder().messageId(id);
    }

    private void awaitDone(String... names) {
        await().until(() -> workshop.done().size() >= names.length);
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactlyInAnyOrder(names));
    }

    @Test
    void binary_ids_in_a_header_are_told_apart() throws Exception {
        for (int id : List.of(0x80, 0x81, 0x81, 0x82)) {
            var properties = id(null).headers(Map.of("key", new byte[] {7, (byte) id}));
            send("", "legacy.paid", properties, "{'name':'%x'}".formatted(id));
        }

        workshop.start(
                storing().consumes(Paid.class, from -> from.queue("legacy.paid").idFromHeader("key")));

        awaitDone("80", "81", "82");
    }

    /** The Java client cannot send invalid UTF-8 in a property, so these are the ids as it would decode them. */
    @Test
    void messages_whose_ids_lost_bytes_become_separate_dead_letters_that_can_be_redriven() throws Exception {
        send("", "legacy.paid", id("id-\uFFFD"), "{'name':'same'}");
        send("", "legacy.paid", id("id-\uFFFD"), "{'name':'same'}");

        Warren warren = workshop.start(storing().consumes(Paid.class, from -> from.queue("legacy.paid")));

        for (DeadLetter letter : workshop.awaitDeadLetters(2)) {
            assertThat(letter.reason()).contains("valid UTF-8");
            warren.deadLetters().redrive(letter.id(), false, "operator");
        }
        awaitDone("same", "same");
    }

    @Test
    void cloud_events_whose_ids_are_not_text_become_dead_letters() throws Exception {
        workshop.start(storing());

        for (int id : List.of(0x80, 0x81)) {
            Map<String, Object> headers = Map.of(
                    "cloudEvents:specversion", "1.0",
                    "cloudEvents:source", "/till",
                    "cloudEvents:type", "com.acme.Paid",
                    "cloudEvents:id", new byte[] {(byte) id});
            send("", "workshop.events", id(null).contentType("application/json").headers(headers), "{'name':'a'}");
        }

        assertThat(workshop.awaitDeadLetters(2)).allMatch(it -> it.reason().contains("not valid UTF-8"));
    }

    @Test
    void an_existing_queue_is_consumed_once_per_id_by_every_handler() throws Exception {
        for (String name : List.of("a", "a", "b")) {
            send("", "legacy.paid", id("id-" + name), "{'name':'%s','unknown':1}".formatted(name));
        }

        workshop.start(storing()
                .handler(
                        "mail",
                        Paid.class,
                        it -> it.transactional((paid, tx) -> Workshop.store(tx, "mail " + paid.name())))
                .consumes(Paid.class, from -> from.queue("legacy.paid")));

        await().until(() -> workshop.done().containsAll(List.of("b", "mail b")));
        assertThat(workshop.done()).containsExactlyInAnyOrder("a", "b", "mail a", "mail b");
    }

    @Test
    void types_and_ids_come_from_routing_keys_headers_and_fields() throws Exception {
        workshop.start(storing()
                .on(Refunded.class, (refund, transaction) -> Workshop.store(transaction, "refund " + refund.name()))
                .consumes(Paid.class, from -> from.exchange("legacy", "paid.#").idFromField("/meta/id"))
                .consumes(
                        Refunded.class,
                        from -> from.exchange("legacy", "*.refunded").idFromHeader("x-id"))
                .consumes(
                        Paid.class,
                        from -> from.queue("legacy.paid").header("kind", "paid").atLeastOnce()));

        for (int copy = 0; copy < 2; copy++) {
            send("legacy", "paid", id(null), "{'name':'field','meta':{'id':1}}");
            send("legacy", "card.refunded", id(null).headers(Map.of("x-id", 1)), "{'name':'header'}");
            send("", "legacy.paid", id(null).headers(Map.of("kind", "paid")), "{'name':'no id'}");
        }
        send("legacy", "paid.eu.late", id(null), "{'name':'last','meta':{'id':'2'}}");

        await().until(() -> workshop.done().contains("last"));
        awaitDone("field", "refund header", "no id", "no id", "last");
    }

    @Test
    void aliases_match_spring_amqp_routing_keys_and_mass_transit() throws Exception {
        workshop.start(workshop.service()
                .on(Paid.class, (paid, transaction) -> Workshop.store(transaction, paid.name() + " " + paid.amount())));
        channel.queueBind("workshop.events", "legacy", "#");

        send("legacy", "x", id("1").headers(Map.of("__TypeId__", "com.acme.Paid")), "{'name':'spring'}");
        send("legacy", "payments.made", id("2"), "{'name':'pika'}");
        send(
                "legacy",
                "",
                id(null).contentType("application/vnd.masstransit+json"),
                "{'messageId':'3','messageType':['urn:message:Acme:Paid'],'message':{'name':'net','amount':1.10}}");

        awaitDone("spring null", "pika null", "net 1.10");
    }

    @Test
    void every_json_content_type_is_handled_after_a_dead_letter_and_a_redrive() throws Exception {
        var broken = new AtomicBoolean(true);
        var warren = workshop.start(workshop.service()
                .retries(Paid.class, Retries.times(1, Duration.ofSeconds(1)))
                .on(Paid.class, (paid, transaction) -> {
                    if (broken.get()) {
                        throw new IllegalStateException("out of paper");
                    }
                    Workshop.store(transaction, paid.name());
                }));
        String type = "application/vnd.acme.paid+json";
        Map<String, Object> attributes = Map.of(
                "cloudEvents_specversion", "1.0",
                "cloudEvents_id", "1",
                "cloudEvents_source", "/acme",
                "cloudEvents_type", "com.acme.Paid");
        String envelope =
                "{'specversion':'1.0','source':'/acme','type':'com.acme.Paid','datacontenttype':'" + type + "',";
        var structured = id(null).contentType("application/cloudevents+json");
        String encoded = Base64.getEncoder()
                .encodeToString("{\"name\":\"encoded\",\"customer\":\"%s\"}"
                        .formatted(new UUID(1, 2))
                        .getBytes(StandardCharsets.UTF_8));

        send("", "workshop.events", id(null).contentType(type).headers(attributes), "{'name':'binary'}");
        send("", "workshop.events", structured, envelope + "'id':'2','data':{'name':'structured'}}");
        send("", "workshop.events", structured, envelope + "'id':'3','data_base64':'" + encoded + "'}");
        send(
                "",
                "workshop.events",
                id(null).contentType("Application/vnd.MassTransit+JSON"),
                "{'messageId':'4','messageType':['urn:message:Acme:Paid'],'message':{'name':'net'}}");

        List<DeadLetter> letters = workshop.awaitDeadLetters(4);
        assertThat(letters).extracting(DeadLetter::attempts).containsOnly(2L);
        broken.set(false);
        for (DeadLetter letter : letters) {
            warren.deadLetters().redrive(letter.id(), false, "test");
        }
        awaitDone("binary", "structured", "encoded", "net");
    }

    @Test
    void a_failed_message_keeps_its_bytes_and_headers_through_retry_dead_letter_and_redrive() throws Exception {
        var broken = new AtomicBoolean(true);
        var warren = workshop.start(workshop.service()
                .retries(Paid.class, Retries.times(1, Duration.ofSeconds(1)))
                .on(Paid.class, (paid, transaction) -> {
                    if (broken.get()) {
                        throw new IllegalStateException("out of paper");
                    }
                    Workshop.store(transaction, transaction.message().headers().get("tenant"));
                })
                .consumes(Paid.class, from -> from.queue("legacy.paid")));

        send("", "legacy.paid", id("first").headers(Map.of("tenant", "acme")), "{ 'name' : 'ü' }");

        DeadLetter letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.attempts()).isEqualTo(2);
        assertThat(letter.body()).asString(StandardCharsets.UTF_8).isEqualTo("{ \"name\" : \"ü\" }");
        assertThat(Headers.text(letter.properties(), "warren-original-message-id"))
                .isEqualTo("first");
        broken.set(false);
        assertThat(warren.deadLetters().forecast(Filter.PARKED).handled()).isEqualTo(1);
        warren.deadLetters().redrive(letter.id(), false, "test");
        awaitDone("acme");
    }

    @Test
    void what_cannot_be_identified_is_a_dead_letter_that_a_later_release_can_redrive() throws Exception {
        var first = workshop.start(
                storing().consumes(Paid.class, from -> from.queue("legacy.paid").type("Paid")));
        send("", "legacy.paid", id(null).type("Paid"), "{'name':'no id'}");
        send("", "legacy.paid", id("1").type("Refunded"), "{'name':'unknown'}");
        send("", "legacy.paid", id("2").type("Paid"), "not json");

        var letters = workshop.awaitDeadLetters(3);

        assertThat(letters)
                .extracting(DeadLetter::reason)
                .satisfiesExactlyInAnyOrder(
                        reason -> assertThat(reason).contains("no message_id property", "atLeastOnce"),
                        reason -> assertThat(reason).contains("queue legacy.paid", "[Refunded]"),
                        reason -> assertThat(reason).contains("cannot be deserialized as Paid"));
        first.close();
        var second = workshop.start(workshop.service()
                .on(Refunded.class, (refund, transaction) -> Workshop.store(transaction, refund.name()))
                .consumes(Refunded.class, from -> from.queue("legacy.paid").type("Refunded")));
        second.deadLetters().redrive(Filter.parkedWithReason("[Refunded]"), false, "test");
        awaitDone("unknown");
    }

    @Test
    void a_missing_source_is_reported_and_consumed_once_it_exists() throws Exception {
        try (var warren = storing()
                .consumes(Paid.class, from -> from.exchange("later", "#"))
                .start()) {
            await().untilAsserted(() -> assertThat(warren.health().values())
                    .anyMatch(it -> it.toString().contains("exchange later does not exist")));

            channel.exchangeDeclare("later", "fanout", true);
            warren.awaitBroker(Await.LIMIT);
            send("later", "", id("1"), "{'name':'late'}");

            awaitDone("late");
        }
    }

    @Test
    void an_event_goes_to_an_existing_exchange_as_plain_json() throws Exception {
        channel.queueBind("legacy.paid", "legacy", "refund.ada");
        workshop.start(workshop.service()
                .publishes(
                        Refunded.class,
                        to -> to.exchange("legacy")
                                .routingKey(refund -> "refund." + refund.name())
                                .header("__TypeId__", "com.acme.Refunded")));

        workshop.publish(new Refunded("ada"));

        var message = await().until(() -> channel.basicGet("legacy.paid", true), Objects::nonNull);
        assertThat(message.getBody()).asString(StandardCharsets.UTF_8).isEqualTo("{\"name\":\"ada\"}");
        assertThat(message.getProps().getContentType()).isEqualTo("application/json");
        assertThat(message.getProps().getMessageId()).isNotNull();
        assertThat(message.getProps().getHeaders()).containsOnlyKeys("__TypeId__", "traceparent", "warren-zeros");
        await().until(() -> workshop.texts("select id from outbox").isEmpty());
    }
}
