package dev.warren.system.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.TestClient;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.heartbeats.HeartbeatLines;
import dev.warren.system.heartbeats.HeartbeatTap;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The registry of messages: leases become heartbeats, which every edge consumes. */
@ExtendWith(SharedRig.class)
@Tag("slow")
class HeartbeatRegistryIT extends RegistryContract {

    private final Rig system;
    private final TestClient client;
    private final Map<Integer, String> leases = new HashMap<>();

    HeartbeatRegistryIT(Rig system) {
        this.system = system;
        client = new TestClient(URI.create("http://127.0.0.1:" + door().port()));
    }

    /** Not the one that grants the leases. */
    @Override
    ServiceProcess door() {
        return system.service("user-service");
    }

    @Override
    void appears(int port, boolean ready) throws IOException {
        leases.put(
                port,
                door().edge()
                        .put(
                                "/registry/depot",
                                Map.of("port", port, "ready", ready, "version", "1.2", "renewSeconds", 20))
                        .expect(200)
                        .get("id")
                        .asText());
    }

    @Override
    void goes(int port) throws IOException {
        door().edge().delete("/registry/depot/" + leases.get(port)).expect(204);
    }

    @Test
    void a_lease_that_is_not_renewed_ends_and_watch_shows_it() throws IOException {
        int port = Ports.anyFree();
        var shown = new CopyOnWriteArrayList<String>();
        var lines = new HeartbeatLines(Duration.ofSeconds(3), ZonedDateTime.now(ZoneOffset.UTC), shown::add);
        try (var tap = new HeartbeatTap(() -> system.broker().administrator(), lines)) {
            tap.start();
            await().atMost(LIMIT)
                    .until(() -> door().edge()
                                            .put("/registry/depot", Map.of("port", port, "renewSeconds", 1))
                                            .status()
                                    == 200
                            && door().known().contains("depot@" + port)
                            && shown.stream().anyMatch(line -> line.matches(".* (joined|running) +depot .*:" + port)));
            listed("");
            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(shown).anyMatch(line -> line.matches(".* expired +depot .*:" + port)));
        }
    }

    @Test
    void nobody_joins_ends_or_takes_the_paths_of_a_service_that_announces_itself() {
        client.send("PUT", "/registry/order-service", "{\"port\":1}").problem(409, "NAME_TAKEN");
        client.send("PUT", "/registry/orders", "{\"port\":1}").problem(409, "NAME_TAKEN");
        client.send("PUT", "/registry/Depot", "{\"port\":1}").problem(400, "INVALID_VALUE");
        String id =
                client.get("/services/order-service").json().at("/items/0/id").asText();
        client.send("DELETE", "/registry/order-service/" + id, "").problem(404, "NOT_FOUND");
    }

    @Test
    void a_service_lists_what_it_offers() {
        JsonNode users = client.get("/services/user-service").json().at("/items/0");
        assertThat(users.get("publishes").toString())
                .contains("user.credit-reserved.v1")
                .doesNotContain("order.");
        assertThat(users.get("consumes").toString()).contains("order.placed.v2");
        assertThat(users.get("answers").toString()).contains("user.lookup.v1");
        assertThat(client.get(users.at("/documents/asyncapi").asText()).text()).contains("user.lookup.v1");
    }
}
