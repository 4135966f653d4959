package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks a service whose broker user has only the tag {@code management}. */
@Tag("slow")
class BrokerCheckIT {
    private static final String ALL = ".*";

    private final String user = "checked-" + UUID.randomUUID();
    private Workshop workshop;
    private RabbitAdmin admin;
    private String vhost;
    private ConnectionFactory broker;

    @BeforeEach
    void open() throws Exception {
        workshop = Workshop.unmigrated();
        admin = workshop.vhost.admin();
        vhost = workshop.vhost.name();
        broker = admin.connections(workshop.vhost.host(), workshop.vhost.port(), vhost);
        broker.setUsername(user);
        broker.setPassword(Secrets.newPassword());
        admin.putUser(user, broker.getPassword(), "management");
        admin.grant(user, vhost, ALL, ALL, ALL);
    }

    @AfterEach
    void close() throws Exception {
        workshop.close();
        admin.deleteUser(user);
    }

    private WarrenBuilder service() {
        return workshop.service()
                .broker(broker)
                .set("messaging.management-uri", List.of(admin.uri()))
                .on(Job.class, (job, transaction) -> Workshop.store(transaction, job.name()));
    }

    @Test
    void an_empty_broker_and_database_pass_and_stay_empty() throws Exception {
        var dataSource = workshop.database;
        String brokerUri = workshop.vhost.amqpUri().toString();
        URI managementUri = admin.uri();

        // manual:begin
        List<String> problems = Warren.service("workshop")
                .database(dataSource)
                .broker(brokerUri)
                .set("messaging.management-uri", List.of(managementUri))
                .on(Job.class, (job, transaction) -> Workshop.store(transaction, job.name()))
                .check();

        assertThat(problems).isEmpty();
        // manual:end

        assertThat(admin.queues(vhost)).isEmpty();
        assertThat(admin.get("exchanges/" + vhost).findValuesAsText("name")).allMatch(it -> it.matches("(amq\\..*)?"));
        assertThat(workshop.texts("select tablename from pg_tables where schemaname = 'public'"))
                .containsExactly("done");
    }

    @Test
    void the_generated_permissions_pass_and_no_message_is_delivered_or_published() throws Exception {
        var permissions = importDefinitions().path("permissions").get(0);
        admin.grant(
                user,
                vhost,
                permissions.path("configure").asText(),
                permissions.path("write").asText(),
                permissions.path("read").asText());
        try (var connection = adminConnection();
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            channel.basicPublish("", "workshop.events", null, new byte[] {1});
            channel.waitForConfirmsOrDie();
            String listener = channel.queueDeclare().getQueue();
            channel.queueBind(listener, "workshop.events", "#");
            var bindings = admin.bindings(vhost);

            assertThat(service().check()).isEmpty();

            assertThat(channel.basicGet("workshop.events", true).getEnvelope().isRedeliver())
                    .isFalse();
            assertThat(channel.basicGet(listener, true)).isNull();
            assertThat(admin.bindings(vhost)).containsExactlyInAnyOrderElementsOf(bindings);
        }
    }

    @Test
    void each_missing_permission_is_listed() throws Exception {
        admin.grant(
                user,
                vhost,
                "^(?!workshop\\.own$|workshop\\.events\\.dead$)",
                "^(?!requests$|events\\.journal$)",
                "^(?!workshop\\.events\\.dead$)");

        assertThat(service().check())
                .allMatch(it -> it.startsWith("BROKER_PERMISSION: user " + user) && it.contains("Grant"))
                .map(it -> it.replaceAll(".* may not (.*?) \\(.*", "$1"))
                .containsExactlyInAnyOrder(
                        "declare the exchange workshop.own",
                        "declare the queue workshop.events.dead",
                        "bind the queue events.journal to the exchange workshop.events",
                        "read the queue workshop.events.dead",
                        "publish to the exchange requests");
    }

    @Test
    void a_topic_permission_that_excludes_an_event_is_listed() throws Exception {
        importDefinitions();
        admin.put(
                "topic-permissions/%s/%s".formatted(vhost, user),
                Map.of("exchange", "workshop.events", "write", "job|step", "read", "job"));

        assertThat(service().check())
                .satisfiesExactlyInAnyOrder(
                        it -> assertThat(it).contains("BROKER_PERMISSION", "publish workshop.note.v1"),
                        it -> assertThat(it).contains("NOT_CHECKED", "bind the queue workshop.events"));
    }

    @Test
    void a_topic_permission_that_excludes_the_other_versions_stops_the_start() throws Exception {
        // Newer brokers accept a topic permission only for an exchange that exists.
        admin.put("exchanges/%s/workshop.events".formatted(vhost), Map.of("type", "topic", "durable", true));
        admin.put(
                "topic-permissions/%s/%s".formatted(vhost, user),
                Map.of("exchange", "workshop.events", "write", ALL, "read", "v1"));

        try (Warren warren = service().start()) {
            await().untilAsserted(() -> assertThatThrownBy(() -> warren.awaitBroker(Duration.ofSeconds(1)))
                    .hasMessageContaining("workshop.job.*"));
        }
    }

    @Test
    void what_is_missing_and_would_not_be_declared_is_listed() throws Exception {
        importDefinitions();
        admin.delete("queues/%s/workshop.events.dead".formatted(vhost));

        assertThat(service()
                        .set("messaging.topology.declare", false)
                        .publishes(Note.class, to -> to.exchange("billboard").routingKey("note"))
                        .consumes(Job.class, from -> from.queue("legacy.jobs"))
                        .check())
                .allMatch(it -> it.startsWith("BROKER_TOPOLOGY"))
                .satisfiesExactly(
                        it -> assertThat(it).contains("lacks queue workshop.events.dead."),
                        it -> assertThat(it).contains("exchange billboard"),
                        it -> assertThat(it).contains("queue legacy.jobs"));
    }

    @Test
    void a_wrong_password_and_a_wrong_virtual_host_are_told_apart() throws Exception {
        broker.setVirtualHost("elsewhere");
        var wrongVhost = service().check();
        broker.setPassword("wrong");
        var wrongPassword = service().check();

        assertThat(wrongVhost.getFirst()).contains("BROKER_UNAVAILABLE", "virtual host elsewhere");
        assertThat(wrongPassword.getFirst()).contains("BROKER_UNAVAILABLE", "password");
        assertThat(List.of(wrongVhost, wrongPassword))
                .allSatisfy(found -> assertThat(found)
                        .anyMatch(it -> it.startsWith("NOT_CHECKED: the broker's permissions"))
                        .anyMatch(it -> it.startsWith("NOT_CHECKED: the broker's policies")));
    }

    @Test
    void without_the_management_api_the_policies_do_not_pass() throws Exception {
        assertThat(service().set("messaging.management-uri", List.of()).check())
                .singleElement()
                .asString()
                .contains("NOT_CHECKED", "messaging.management-uri");

        admin.putUser(user, broker.getPassword(), "");
        assertThat(service().check())
                .hasSize(3)
                .allMatch(it -> it.startsWith("NOT_CHECKED") && it.contains("tag management"));
    }

    @Test
    void the_next_management_node_is_asked_if_one_is_down() throws Exception {
        var nodes = List.of(URI.create("http://127.0.0.1:" + Ports.anyFree()), admin.uri());

        assertThat(service().set("messaging.management-uri", nodes).check()).isEmpty();
    }

    @Test
    void a_silent_broker_ends_the_check_and_does_not_prevent_the_start() throws Exception {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            var service = service()
                    .broker("amqp://" + address)
                    .set("messaging.management-uri", List.of(URI.create("http://" + address)));

            try (var warren = service.start()) {
                assertThat(warren.health().get("policies")).isNotEqualTo("up");
            }
            assertThat(service.startupTimeout(Duration.ofMillis(300)).check())
                    .contains(
                            "NOT_CHECKED: the broker, because the check did not end within 300 ms",
                            "NOT_CHECKED: the broker's policies, because the check did not end within 300 ms");
        }
    }

    @Test
    void only_the_winning_policies_count_also_for_queues_that_do_not_exist_yet() throws Exception {
        policy("policies", "loses", ALL, 1, Map.of("expires", 900_000));
        policy("policies", "wins", "^workshop", 2, Map.of("message-ttl", 7_200_000, "max-length", 500));
        policy("operator-policies", "cap", "dead$", 0, Map.of("delivery-limit", 7, "expires", 600_000));

        assertThat(service().check())
                .satisfiesExactly(
                        it -> assertThat(it)
                                .startsWith("MESSAGE_TTL: the queues [workshop.events, workshop.events.dead] have"
                                        + " message-ttl = 7200000 from the policy wins"),
                        it -> assertThat(it).contains("QUEUE_EXPIRY", "[workshop.events.dead]", "operator policy cap"),
                        it -> assertThat(it).contains("DELIVERY_LIMIT", "[workshop.events.dead]", "= 7"));
    }

    @Test
    void queues_without_arguments_are_listed_once_their_policy_loses() throws Exception {
        var definitions = new ObjectMapper().readTree(service().definitions(vhost));
        definitions.path("queues").forEach(it -> it.withObject("arguments").retain("x-queue-type"));
        importWithoutUser(definitions);
        assertThat(service().check()).isEmpty();

        policy("policies", "managed", "^workshop\\.events$", 5, Map.of("max-length-bytes", 1 << 20));

        var found = service().check();
        assertThat(found).anyMatch(it -> it.startsWith("LENGTH_LIMIT: the queues [workshop.events]"));
        assertThat(found)
                .filteredOn(it -> it.startsWith("DELIVERY_LIMIT: the queues [workshop.events] have RabbitMQ's default"))
                .hasSize(isVersion3() ? 0 : 1);
    }

    @Test
    void a_consumer_timeout_below_that_of_the_handlers_is_listed() throws Exception {
        assumeFalse(isVersion3(), "RabbitMQ 3.10 has no such policy");
        policy("policies", "impatient", "^workshop\\.events$", 5, Map.of("consumer-timeout", 120_000));

        assertThat(service().check()).isEmpty();
        assertThat(service()
                        .set("messaging.handlers.timeout", Duration.ofMinutes(3))
                        .check())
                .singleElement()
                .asString()
                .contains("CONSUMER_TIMEOUT", "120000", "180000");
    }

    @Test
    void limits_that_leave_no_room_for_an_instance_are_listed() throws Exception {
        admin.put("vhost-limits/%s/max-queues".formatted(vhost), Map.of("value", 4));
        admin.put("user-limits/%s/max-connections".formatted(user), Map.of("value", 1));
        admin.put("user-limits/%s/max-channels".formatted(user), Map.of("value", 4));

        assertThat(service().check())
                .filteredOn(it -> it.startsWith("BROKER_LIMIT"))
                .satisfiesExactly(
                        it -> assertThat(it).contains("max-queues = 4", "at least 6"),
                        it -> assertThat(it).contains("max-connections = 1"),
                        it -> assertThat(it).contains("max-channels = 4"));
    }

    @Test
    void the_start_is_refused_without_access_to_the_own_queue() throws Exception {
        admin.grant(user, vhost, "^(?!workshop\\.events$)", ALL, ALL);
        assertThatThrownBy(service()::start)
                .hasMessageContainingAll("workshop cannot start", "declare the missing queue workshop.events");

        importDefinitions();
        admin.grant(user, vhost, ALL, ALL, "^(?!workshop\\.events$)");
        assertThatThrownBy(service()::start).hasMessageContainingAll("read the queue workshop.events", "Grant");
    }

    @Test
    void a_service_starts_while_its_login_is_rejected() throws Exception {
        admin.putUser(user, "not yet", "management");

        try (var warren = service().start()) {
            admin.putUser(user, broker.getPassword(), "management");
            warren.awaitBroker(Await.LIMIT);
        }
    }

    @Test
    void the_health_shows_a_harmful_policy_for_as_long_as_it_exists() throws Exception {
        var warren = workshop.start(service().set("messaging.bindings-interval", Duration.ofMillis(300)));
        await().until(() -> warren.health().get("policies"), "up"::equals);

        policy("operator-policies", "tidy", ALL, 0, Map.of("message-ttl", 86_400_000));
        await().untilAsserted(() ->
                assertThat(warren.health().get("policies")).asString().contains("MESSAGE_TTL", "operator policy tidy"));
        assertThat(warren.isReady()).isTrue();

        admin.delete("operator-policies/%s/tidy".formatted(vhost));
        await().until(() -> warren.health().get("policies"), "up"::equals);
    }

    private boolean isVersion3() {
        return admin.version().startsWith("3.");
    }

    private Connection adminConnection() throws Exception {
        return admin.connections(workshop.vhost.host(), workshop.vhost.port(), vhost)
                .newConnection();
    }

    private JsonNode importDefinitions() throws Exception {
        var definitions = new ObjectMapper().readTree(service().definitions(vhost));
        importWithoutUser(definitions);
        return definitions;
    }

    /** Tests share the broker's users. */
    private void importWithoutUser(JsonNode definitions) {
        ObjectNode copy = definitions.deepCopy();
        admin.importDefinitions(copy.remove(List.of("users", "permissions")).toString());
    }

    private void policy(String kind, String name, String pattern, int priority, Map<String, Object> definition) {
        admin.put(
                "%s/%s/%s".formatted(kind, vhost, name),
                Map.of("pattern", pattern, "priority", priority, "apply-to", "queues", "definition", definition));
    }
}
