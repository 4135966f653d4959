package dev.warren.extras.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.edge.discovery.InstanceSource;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Profile;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads a list of EndpointSlices ({@code discovery.k8s.io/v1}). Pure. */
final class Slices {

    private Slices() {}

    /** Without those that terminate; an endpoint that moves between slices is in both for a moment. */
    static List<Instance> instances(JsonNode list, Instant now) {
        var found = new LinkedHashMap<UUID, Instance>();
        for (JsonNode slice : list.path("items")) {
            JsonNode labels = slice.at("/metadata/labels");
            String service = labels.path("kubernetes.io/service-name").asText();
            int port = port(slice.path("ports"));
            for (JsonNode endpoint : slice.path("endpoints")) {
                if (service.isEmpty()
                        || port == 0
                        || endpoint.at("/conditions/terminating").asBoolean()) {
                    continue;
                }
                String address = endpoint.at("/addresses/0").asText();
                UUID id =
                        UUID.nameUUIDFromBytes((service + " " + address + " " + port).getBytes(StandardCharsets.UTF_8));
                var profile = new Profile(
                        endpoint.at("/conditions/ready").asBoolean(true),
                        true,
                        List.of(),
                        List.of(),
                        List.of(),
                        Map.of());
                found.put(
                        id,
                        new Instance(
                                service,
                                id,
                                address,
                                port,
                                labels.path("app.kubernetes.io/version").asText("unknown"),
                                Instant.parse(
                                        slice.at("/metadata/creationTimestamp").asText()),
                                InstanceSource.routesOf(service),
                                now,
                                Instance.State.UP,
                                profile));
            }
        }
        return List.copyOf(found.values());
    }

    private static int port(JsonNode ports) {
        return ports.valueStream()
                .filter(it -> it.path("name").asText().matches("https?"))
                .findFirst()
                .orElse(ports.path(0))
                .path("port")
                .asInt();
    }
}
