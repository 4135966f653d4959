package dev.warren.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import dev.warren.local.Ports;
import dev.warren.local.TestBroker;
import dev.warren.local.TestTool;
import dev.warren.local.TestVhost;
import dev.warren.system.load.Edge;
import dev.warren.system.node.NodePrograms;
import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The examples that are not written in Java, started as their {@code service.yml} says. */
@NeedsNoSystem
@Tag("slow")
class OtherLanguagesIT {

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final byte[] TWO_OF_ONE_THING =
            "{\"items\":[{\"sku\":\"TEA\",\"quantity\":2},{\"sku\":\"CUP\",\"quantity\":1}]}".getBytes();

    @Test
    void node_counts_what_is_ordered() throws Exception {
        counts("node", Map.of("NODE_PATH", NodePrograms.file("").toString()));
    }

    @Test
    void python_counts_what_is_ordered() throws Exception {
        Path pika = TestTool.PIKA.orLeaveOut();
        counts("python", Map.of("PYTHONPATH", pika.resolveSibling("").toString()));
    }

    private static void counts(String example, Map<String, String> libraries) throws Exception {
        Path folder = Path.of("../../examples", example);
        JsonNode service = YAML.readTree(folder.resolve("service.yml").toFile());
        try (var vhost = TestBroker.freshVhost()) {
            order(vhost, service);
            int port = Ports.anyFree();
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
                            "MICRONAUT_SERVER_HOST", "127.0.0.1",
                            "MICRONAUT_SERVER_PORT", Integer.toString(port)));
            Process running = program.start();
            try {
                var edge = new Edge(URI.create("http://127.0.0.1:" + port));
                await().atMost(Duration.ofSeconds(60))
                        .failFast(example + " has ended", () -> !running.isAlive())
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .untilAsserted(() ->
                                assertThat(edge.get("/").expect(200).toString()).isEqualTo("{\"TEA\":2,\"CUP\":1}"));
            } finally {
                running.destroyForcibly().waitFor();
            }
        }
    }

    private static void order(TestVhost vhost, JsonNode service) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(vhost.amqpUri());
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            String queue = service.path("name").asText() + ".events";
            channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
            channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, TWO_OF_ONE_THING);
        }
    }
}
