package dev.warren.system.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.fixtures.EventSource;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.rig.ServiceProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** What every registry does, as the callers of an edge see it. */
abstract class RegistryContract {

    static final Duration LIMIT = Duration.ofSeconds(60);

    /** The edge that knows. */
    abstract ServiceProcess door();

    /** From now on an instance of {@code depot} is there. */
    abstract void appears(int port, boolean ready) throws Exception;

    abstract void goes(int port) throws Exception;

    @Test
    void instances_come_become_ready_and_go_and_a_watcher_is_told() throws Exception {
        var watched = new AtomicReference<>("");
        int first = Ports.anyFree();
        int second = Ports.anyFree();
        var uri = URI.create("http://127.0.0.1:" + door().port() + "/registry?name=depot&healthy=true");
        try (var watcher =
                new EventSource(HttpClient.newHttpClient(), uri, request -> {}, it -> watched.set(it.data()))) {
            watcher.open(null);
            appears(first, true);
            appears(second, false);
            listed("", first, second);
            listed("?healthy=true", first);
            JsonNode before = door().edge().read("/services/depot");
            assertThat(before.at("/items/0/version").asText()).isEqualTo("1.2");
            assertThat(before.at("/items/0/routes/0").asText()).isEqualTo("/depot");

            appears(second, true);
            listed("?healthy=true", first, second);
            assertThat(door().edge().read("/services/depot").findValuesAsText("id"))
                    .isEqualTo(before.findValuesAsText("id"));
            await().atMost(LIMIT).until(() -> watched.get().contains(":" + second + ","));

            goes(first);
            listed("", second);
            goes(second);
            listed("");
            await().atMost(LIMIT).until(() -> watched.get().contains("\"items\":[]"));
        }
    }

    void listed(String query, Integer... ports) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(door().edge()
                                .get("/services/depot" + query)
                                .body()
                                .findValues("port"))
                        .map(JsonNode::asInt)
                        .containsExactlyInAnyOrder(ports));
    }
}
