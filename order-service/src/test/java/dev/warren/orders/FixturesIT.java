package dev.warren.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.fixtures.FixtureTest;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.Stage.Scene;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

@Tag("broker-version")
class FixturesIT extends FixtureTest {

    FixturesIT() {
        super(new OrderStage());
    }

    /** Checks that the HTTP API shows the recorded outcome and timeline. */
    @Override
    protected void verify(Flow flow, Scene scene) {
        String order = scene.actual(flow.order());
        JsonNode end = scene.client().get("/orders/" + order).json();
        assertThat(end.get("settled").asBoolean())
                .withFailMessage("The recording ends before the order is settled. Record it again once it is.")
                .isTrue();
        Optional<String> reason = OrderStage.cancellation(flow).map(it -> it.reason());
        assertThat(end.get("status").asText()).isEqualTo(reason.isPresent() ? "CANCELLED" : "CONFIRMED");
        assertThat(end.get("reason").asText("")).isEqualTo(reason.orElse(""));

        JsonNode timeline =
                scene.client().get("/orders/" + order + "/events?limit=200").json();
        assertThat(timeline.get("items").findValuesAsText("id"))
                .containsExactlyInAnyOrderElementsOf(flow.events().stream()
                        .filter(OrderStage::concerns)
                        .map(event -> scene.actual(event.id()))
                        .distinct()
                        .toList());
    }
}
