package dev.warren.system.proxy;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP;
import dev.warren.system.rig.Rig;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** Lists a server in the registry with routes of its choice, as an added service's heartbeats do. */
final class AddedInstance implements AutoCloseable {

    private final String id = UUID.randomUUID().toString();
    private final Rig rig;
    private final String service;
    private final Map<String, Object> heartbeat;
    private int sequence;

    AddedInstance(Rig rig, String service, int port, List<String> routes) {
        this.rig = rig;
        this.service = service;
        heartbeat = Map.of(
                "address",
                "127.0.0.1",
                "port",
                port,
                "version",
                "1.0",
                "startedAt",
                Instant.now().toString(),
                "interval",
                "PT20S",
                "routes",
                routes);
    }

    String id() {
        return id;
    }

    void announce() throws IOException, TimeoutException {
        publish("registry.heartbeat.v1", heartbeat);
    }

    @Override
    public void close() throws IOException, TimeoutException {
        publish("registry.left.v1", Map.of());
        await().until(() -> rig.services().stream()
                .flatMap(it -> it.known().stream())
                .noneMatch(it -> it.startsWith(service + "@")));
    }

    private void publish(String type, Map<String, Object> fields) throws IOException, TimeoutException {
        var data = new HashMap<>(fields);
        data.putAll(Map.of("instanceId", id, "service", service));
        String messageId = UUID.randomUUID().toString();
        var properties = new AMQP.BasicProperties.Builder()
                .messageId(messageId)
                .type(type)
                .contentType("application/json")
                .headers(Map.of(
                        "cloudEvents:specversion",
                        "1.0",
                        "cloudEvents:id",
                        messageId,
                        "cloudEvents:source",
                        "/" + service,
                        "cloudEvents:type",
                        type,
                        "cloudEvents:sequence",
                        Integer.toString(++sequence)))
                .build();
        try (var connection = rig.broker().administrator().newConnection("an added instance");
                var channel = connection.createChannel()) {
            channel.basicPublish("registry", type, properties, new ObjectMapper().writeValueAsBytes(data));
        }
    }
}
