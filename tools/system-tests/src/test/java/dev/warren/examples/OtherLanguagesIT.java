package dev.warren.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.fixtures.TestTool;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.http.Edge;
import dev.warren.system.node.NodePrograms;
import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples that are not written in Java, started as their {@code service.yml} says. */
@NeedsNoSystem
@Tag("slow")
class OtherLanguagesIT {

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final String CONFIRMED = "order.confirmed.v1";
    private static final String CANCELLED = "order.cancelled.v1";

    private record Sent(String type, String order, String sku, int quantity) {}

    /** With duplicates, and cancellations in both orders. The last one's article shows that all are handled. */
    private static final List<Sent> EVENTS = List.of(
            new Sent(CONFIRMED, "kept", "TEA", 2),
            new Sent(CONFIRMED, "kept", "TEA", 2),
            new Sent(CONFIRMED, "returned", "TEA", 10),
            new Sent(CANCELLED, "returned", "TEA", 10),
            new Sent(CANCELLED, "returned", "TEA", 10),
            new Sent(CONFIRMED, "returned", "TEA", 10),
            new Sent(CANCELLED, "overtaken", "TEA", 100),
            new Sent(CONFIRMED, "overtaken", "TEA", 100),
            new Sent(CONFIRMED, "last", "CUP", 1));

    enum Loss {
        CONNECTION,
        QUEUE
    }

    @ParameterizedTest
    @EnumSource
    void node_counts_what_is_ordered_and_exits_after_a_loss(Loss loss) throws Exception {
        run("node", nodeLibraries(), "", loss);
    }

    @ParameterizedTest
    @EnumSource
    void node_with_requests_counts_what_is_ordered_and_exits_after_a_loss(Loss loss) throws Exception {
        run("node-requests", nodeLibraries(), "/ordered", loss);
    }

    @ParameterizedTest
    @EnumSource
    void python_counts_what_is_ordered_and_exits_after_a_loss(Loss loss) throws Exception {
        run("python", pythonLibraries(), "", loss);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "python"})
    void its_heartbeats_list_it_in_the_registry_until_it_is_stopped(String example) throws Exception {
        var libraries = example.equals("node") ? nodeLibraries() : pythonLibraries();
        Path folder = Path.of("../../examples", example);
        JsonNode service = YAML.readTree(folder.resolve("service.yml").toFile());
        try (var vhost = TestBroker.freshVhost();
                var database = (HikariDataSource) TestDatabase.fresh().pool();
                var observer = Warren.service("observer")
                        .database(database)
                        .broker(vhost.amqpUri().toString())
                        .start()) {
            observer.awaitBroker(Await.LIMIT);
            order(vhost, service);
            int port = Ports.anyFree();
            Process running = start(folder, service, libraries, vhost, port);
            try {
                var listed = await().until(observer.registry()::instances, it -> !it.isEmpty());
                assertThat(listed.getFirst().port()).isEqualTo(port);
                assertThat(listed.getFirst().profile().consumes()).containsExactly(CANCELLED, CONFIRMED);

                running.destroy();

                await().until(observer.registry()::instances, List::isEmpty);
                assertThat(observer.registry().missing()).isEmpty();
                assertThat(running.waitFor()).isZero();
            } finally {
                running.destroyForcibly().waitFor();
            }
        }
    }

    private static Map<String, String> pythonLibraries() {
        return Map.of(
                "PYTHONPATH", TestTool.PIKA.orLeaveOut().resolveSibling("").toString());
    }

    private static Map<String, String> nodeLibraries() throws IOException {
        return Map.of("NODE_PATH", NodePrograms.file("").toString());
    }

    /** @param counts the JSON pointer to the counts in the example's response */
    private static void run(String example, Map<String, String> libraries, String counts, Loss loss) throws Exception {
        Path folder = Path.of("../../examples", example);
        JsonNode service = YAML.readTree(folder.resolve("service.yml").toFile());
        try (var vhost = TestBroker.freshVhost()) {
            order(vhost, service);
            int port = Ports.anyFree();
            Process running = start(folder, service, libraries, vhost, port);
            try {
                var edge = new Edge(URI.create("http://127.0.0.1:" + port));
                await().atMost(Duration.ofSeconds(60))
                        .failFast(example + " has ended", () -> !running.isAlive())
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .untilAsserted(() -> assertThat(
                                        edge.get("/").expect(200).at(counts).toString())
                                .isEqualTo("{\"TEA\":2,\"CUP\":1}"));

                cause(loss, vhost, service, running);

                assertThat(running.onExit()).succeedsWithin(Await.LIMIT);
                assertThat(running.exitValue()).isEqualTo(1);
            } finally {
                running.destroyForcibly().waitFor();
            }
        }
    }

    private static Process start(
            Path folder, JsonNode service, Map<String, String> libraries, TestVhost vhost, int port)
            throws IOException {
        var program = new ProcessBuilder(
                        List.of("sh", "-c", "exec " + service.path("run").asText()))
                .directory(folder.toFile())
                .inheritIO();
        program.environment().putAll(libraries);
        program.environment()
                .putAll(Map.of(
                        "RABBITMQ_ADDRESSES", vhost.host() + ":" + vhost.port(),
                        "RABBITMQ_VIRTUAL_HOST", vhost.name(),
                        "RABBITMQ_USERNAME", vhost.user(),
                        "RABBITMQ_PASSWORD", vhost.password(),
                        "BROKER_URI", vhost.amqpUri().toString(),
                        // The example answers its own registration, so that it reaches no running system.
                        "EDGE", "http://127.0.0.1:" + port,
                        "MICRONAUT_SERVER_HOST", "127.0.0.1",
                        "MICRONAUT_SERVER_PORT", Integer.toString(port),
                        "PYTHONDONTWRITEBYTECODE", "1"));
        return program.start();
    }

    private static void cause(Loss loss, TestVhost vhost, JsonNode service, Process running) {
        switch (loss) {
            // The management API lists a connection only after a delay.
            case CONNECTION ->
                await().until(() -> {
                    vhost.admin().closeConnections(vhost.name());
                    return !running.isAlive();
                });
            case QUEUE ->
                vhost.admin()
                        .delete("queues/%s/%s.events"
                                .formatted(vhost.name(), service.path("name").asText()));
        }
    }

    private static void order(TestVhost vhost, JsonNode service) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(vhost.amqpUri());
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            String queue = service.path("name").asText() + ".events";
            channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
            channel.queueDeclare(service.path("name").asText() + ".requests", true, false, false, Map.of());
            channel.exchangeDeclare("registry", "fanout", true);
            for (Sent event : EVENTS) {
                String body = "{\"orderId\":\"%s\",\"items\":[{\"sku\":\"%s\",\"quantity\":%s}]}"
                        .formatted(event.order(), event.sku(), event.quantity());
                var properties = MessageProperties.PERSISTENT_BASIC.builder().type(event.type());
                channel.basicPublish("", queue, properties.build(), body.getBytes(UTF_8));
            }
        }
    }
}
