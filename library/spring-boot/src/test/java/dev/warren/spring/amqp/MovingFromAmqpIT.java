package dev.warren.spring.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Warren;
import dev.warren.internal.events.PlainMessages;
import dev.warren.local.Await;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.RabbitAdminException;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.spring.WarrenTemplate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.MessageBuilder;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("slow")
class MovingFromAmqpIT {
    private static TestVhost vhost;
    private static ConfigurableApplicationContext application;

    private final Warren warren = application.getBean(WarrenTemplate.class).warren();
    private final RabbitTemplate rabbit = application.getBean(RabbitTemplate.class);
    private final List<String> handled =
            application.getBean(Library.Listeners.class).handled();

    @BeforeAll
    static void start() throws InterruptedException {
        vhost = TestBroker.freshVhost();
        var database = TestDatabase.fresh();
        application = new SpringApplicationBuilder(Library.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=Town Library",
                        "spring.datasource.url=" + database.jdbcUrl(),
                        "spring.datasource.username=" + database.owner(),
                        "spring.datasource.password=" + database.password(),
                        "spring.rabbitmq.addresses=" + vhost.amqpUri(),
                        "messaging.health.stall-threshold=2s",
                        "warren.publishes=loan",
                        "library.queue=lent")
                .run();
        application.getBean(WarrenTemplate.class).warren().awaitBroker(Await.LIMIT);
    }

    @AfterAll
    static void stop() {
        application.close();
        vhost.close();
    }

    @BeforeEach
    void forgetEarlierCalls() {
        handled.clear();
    }

    private void send(String exchange, String key, String json) {
        var message = MessageBuilder.withBody(json.replace('\'', '"').getBytes(UTF_8));
        rabbit.send(exchange, key, message.setContentType("application/json").build());
    }

    private void awaitHandled(String... calls) throws InterruptedException {
        await().until(() -> handled.size() >= calls.length);
        warren.awaitIdle(Await.LIMIT);
        assertThat(handled).containsExactlyInAnyOrder(calls);
    }

    @Test
    void listeners_of_one_class_get_only_their_own_queues() throws InterruptedException {
        send("", "lent", "{'book':'Emma'}");
        send("", "renewed", "{'book':'Ulysses'}");
        send("", "returned", "{'book':'Dune'}");

        awaitHandled("lend Emma", "lend Ulysses", "take back Dune");
    }

    @Test
    void an_anonymous_queue_survives_a_pause_and_is_declared_again_on_a_new_connection() throws InterruptedException {
        warren.pause("evictions");
        send("changes", "any", "{'book':'Emma'}");
        warren.resume("evictions");
        awaitHandled("evict Emma");

        String queue = "queues/%s/%s"
                .formatted(
                        vhost.name(),
                        application.getBean("evictions", Queue.class).getName());
        String lost = await().until(() -> owner(queue), it -> !it.isEmpty());
        vhost.admin().delete("connections/" + RabbitAdmin.encoded(lost));
        await().ignoreExceptionsInstanceOf(RabbitAdminException.class)
                .until(() -> owner(queue), it -> !it.isEmpty() && !it.equals(lost));
        warren.awaitBroker(Await.LIMIT);
        send("changes", "any", "{'book':'Dune'}");
        awaitHandled("evict Emma", "evict Dune");
    }

    private static String owner(String queue) {
        return vhost.admin().get(queue).at("/owner_pid_details/name").asText();
    }

    @Test
    void called_methods_can_leave_the_transaction_that_a_listener_has_chosen() throws InterruptedException {
        var database = application.getBean(JdbcTemplate.class);
        database.execute("create table shelved (book text)");

        for (String steps : List.of("Emma separately", "Dune outside", "never", "separately outside Ulysses")) {
            send("", "shelving", "{'book':'" + steps + "'}");
        }
        send("", "audited", "{'book':'Ivanhoe'}");
        send("", "audited", "{'book':'never'}");

        awaitHandled(
                "shelve Emma separately",
                "shelve Dune outside",
                "shelve never",
                "shelve separately outside Ulysses",
                "audit Ivanhoe");
        await().untilAsserted(() -> assertThat(database.queryForList("select reason from dead_letters", String.class))
                .hasSize(1)
                .allMatch(it -> it.contains("transactional = false")));
        assertThat(database.queryForList("select book from shelved", String.class))
                .containsExactlyInAnyOrder("Emma", "Dune", "Ulysses", "Ivanhoe");
    }

    @Test
    void headers_keep_their_types_and_include_the_properties_also_in_a_retry() throws InterruptedException {
        rabbit.send(
                "labelled",
                MessageBuilder.withBody("{}".getBytes(UTF_8))
                        .setContentType("application/json")
                        .setHeader("genres", List.of("crime", "satire"))
                        .setHeader("floor", 2)
                        .setPriority(4)
                        .setCorrelationId("c7")
                        .setReplyTo("desk")
                        .build());

        String expected = "[satire, 2, application/json, 2, 4, labelled, c7, desk]";
        awaitHandled(expected, expected);
    }

    @Test
    void a_bare_json_value_is_read_into_a_record() throws InterruptedException {
        send("", "lost", "9007199254740993");

        awaitHandled("lose 9007199254740993");
    }

    @Test
    void plain_text_is_forwarded_as_an_event_of_a_service_with_spaces_in_its_name() throws InterruptedException {
        rabbit.convertAndSend("notes", "shelf 7 is loose");

        awaitHandled("note shelf 7 is loose");
    }

    @Test
    void a_request_replaces_convert_send_and_receive() {
        await().until(() -> rabbit.execute(channel -> channel.consumerCount("Town Library.requests")) == 1);

        assertThat(warren.ask(Library.DAYS, new Library.Loan("Emma"), Await.LIMIT.dividedBy(4))
                        .join())
                .isEqualTo(4);
    }

    @Test
    void a_listener_replaces_a_function_between_two_consumer_groups() {
        send("overdue", "overdue", "{'book':'Emma'}");

        var reminder = await().until(() -> rabbit.receive("reminders.mail"), Objects::nonNull);
        assertThat(reminder.getBody()).asString(UTF_8).isEqualTo("{\"book\":\"Emma\"}");
        assertThat(reminder.getMessageProperties().getContentType()).isEqualTo("application/json");
    }

    @Test
    void a_message_that_warren_sends_to_an_existing_exchange_is_recognized() {
        send("overdue", "overdue", "{'book':'Dune'}");

        var sent = await().until(() -> rabbit.execute(it -> it.basicGet("reminders.mail", true)), Objects::nonNull);
        var received = sent.getProps()
                .builder()
                .headers(Map.of(
                        "warren-source-queue", "reminders.mail",
                        "warren-original-type", sent.getProps().getType(),
                        "warren-original-message-id", sent.getProps().getMessageId()));
        assertThat(PlainMessages.asSent(received.build(), sent.getBody()).isFromWarren())
                .isTrue();
    }

    @Test
    void a_queue_bean_that_no_listener_names_is_reported() {
        send("", "forgotten", "{'book':'Emma'}");

        await().untilAsserted(() ->
                assertThat(warren.health().get("unconsumed")).asString().contains("forgotten has 1"));
    }
}
