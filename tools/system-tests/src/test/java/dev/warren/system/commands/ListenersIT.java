package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.fixtures.TestTool;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import dev.warren.system.admin.ListenerCommand;
import dev.warren.system.node.NodePrograms;
import dev.warren.system.rig.NeedsNoSystem;
import dev.warren.system.topology.Listeners;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Another team's way in, with the consumers that it is given. */
@NeedsNoSystem
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ListenersIT {

    private static final String TYPE = "order.confirmed.v1";

    @AutoClose
    private final TestVhost vhost = TestBroker.freshVhost();

    private final Listeners listeners =
            new Listeners(vhost.admin(), vhost.admin().connections(vhost.host(), vhost.port(), vhost.name()));
    private final String name = "t-" + UUID.randomUUID();
    private final String queue = Listeners.queueOf(name);
    private String login;

    @BeforeAll
    void a_listener_that_has_changed_its_mind() {
        vhost.admin().put("exchanges/" + vhost.name() + "/order.events", Map.of("type", "topic"));
        String password = listeners.add(name, Set.of("order.placed.v2"), false).orElseThrow();
        login = "amqp://%s:%s@%s:%s/%s".formatted(queue, password, vhost.host(), vhost.port(), vhost.name());
        assertThat(listeners.add(name, Set.of("order.approval-requested.v1"), false))
                .isEmpty();
        assertThat(listeners.add(name, Set.of(TYPE), false)).isEmpty();
        assertThat(listeners.list()).singleElement().asString().endsWith("bound to " + TYPE);
    }

    @AfterAll
    void removing_it_leaves_nothing() {
        listeners.remove(name);
        for (String path : List.of("users", "definitions/" + vhost.name())) {
            assertThat(vhost.admin().get(path).toString()).doesNotContain(name);
        }
        assertThatThrownBy(() -> listeners.remove(name)).hasMessageStartingWith("NOT_FOUND");
    }

    @ParameterizedTest
    @ValueSource(strings = {"python", "node", "java"})
    void the_printed_consumer_handles_retries_and_gives_up(String language, @TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        Path source = Files.writeString(folder.resolve("consumer"), ListenerCommand.consumer(language, queue));
        var program = interpreter(language).redirectErrorStream(true).redirectOutput(log.toFile());
        program.command().add(source.toString());
        program.environment().put("BROKER_URI", login);
        Process consumer = program.start();
        try (var connection = listeners.broker().newConnection();
                var channel = connection.createChannel()) {
            publish(channel, language + "-good", 0, "{\"userId\":\"ada\"}");
            publish(channel, language + "-answer", 0, "{\"orderId\":\"42\"}");
            publish(channel, language + "-bad", 9, "{");
            var patiently = await().atMost(Duration.ofMinutes(1));
            patiently.untilAsserted(() -> assertThat(log).content().contains(language + "-good " + TYPE + " ada"));
            patiently.untilAsserted(() -> assertThat(log).content().contains(language + "-answer " + TYPE + " 42"));
            patiently.until(() -> channel.messageCount(queue + ".dead") > 0);
            channel.queuePurge(queue + ".retry");

            assertThat(listeners.redrive(name)).isPositive();
            patiently.until(() -> channel.messageCount(queue + ".retry") > 0);
        } finally {
            consumer.destroyForcibly().waitFor();
        }
    }

    private static ProcessBuilder interpreter(String language) throws Exception {
        return switch (language) {
            case "python" ->
                new ProcessBuilder(
                        "env", "PYTHONPATH=" + TestTool.PIKA.orLeaveOut().getParent(), "python3");
            case "node" -> new ProcessBuilder("env", "NODE_PATH=" + NodePrograms.file(""), "node");
            default ->
                new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        "../launcher/target/lib/*",
                        "--source",
                        "21");
        };
    }

    private static void publish(Channel channel, String id, int attempts, String body) throws IOException {
        var properties = new BasicProperties.Builder()
                .messageId(id)
                .type(TYPE)
                .headers(Map.of("attempts", attempts))
                .build();
        channel.basicPublish("order.events", TYPE, properties, body.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void it_can_neither_publish_events_nor_bind_nor_declare() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(login);
        try (var connection = factory.newConnection()) {
            assertThatThrownBy(() -> connection.createChannel().queueBind(queue, "order.events", "#"))
                    .hasStackTraceContaining("ACCESS_REFUSED");
            assertThatThrownBy(() -> connection.createChannel().queueDeclare())
                    .hasStackTraceContaining("ACCESS_REFUSED");
            var channel = connection.createChannel();
            channel.confirmSelect();
            publish(channel, "own", 0, "{}");
            assertThatThrownBy(channel::waitForConfirms).hasStackTraceContaining("ACCESS_REFUSED");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Points Team, order.confirmed.v1, BAD_OPTION",
        "team, order.confirmed, UNKNOWN_EVENT",
        "team, user.registered.v1, PERSONAL_DATA"
    })
    void what_is_refused_makes_nothing(String team, String type, String code) {
        assertThatThrownBy(() -> listeners.add(team, Set.of(type), false)).hasMessageStartingWith(code);
        assertThat(listeners.list()).hasSize(1);
    }
}
