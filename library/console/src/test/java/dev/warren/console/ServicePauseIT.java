package dev.warren.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.console.Depot.Placed;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ServicePauseIT {

    @AutoClose
    private final Depot depot = new Depot();

    @Test
    void a_pause_reaches_every_instance_and_those_that_start_later() throws Exception {
        Depot.Instance first = depot.start();
        Depot.Instance second = depot.start();

        first.post("handlers/pause?name=pack&scope=service&reason=stocktaking");

        assertThat(state(first)).isEqualTo("paused");
        await().until(() -> state(second).equals("paused"));
        first.publish(Stream.of(new Placed("A-1", "")));
        Depot.Instance later = depot.start();
        assertThat(state(later)).isEqualTo("paused");
        JsonNode pause = later.get("overview").at("/pauses/pack");
        assertThat(pause.get("actor").asText() + " " + pause.get("reason").asText())
                .isEqualTo("localhost stocktaking");
        later.warren().resume("pack");
        assertThat(later.client().post("/api/handlers/resume?name=pack", "").body())
                .contains("PAUSED_IN_SERVICE");
        assertThat(state(later)).isEqualTo("paused");
        assertThat(depot.packed).isEmpty();

        second.post("handlers/pause?name=pack");
        later.post("handlers/resume?name=pack&scope=service");

        await().until(() -> depot.packed.contains("A-1") && state(first).equals("up"));
        await().until(() -> second.get("overview").get("pauses").isEmpty());
        assertThat(state(second)).as("its own pause").isEqualTo("paused");
    }

    private static String state(Depot.Instance instance) throws IOException {
        return instance.get("overview").at("/health/handlers/pack").asText();
    }
}
