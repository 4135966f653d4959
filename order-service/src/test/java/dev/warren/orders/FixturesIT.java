package dev.warren.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.events.Catalogue;
import dev.warren.local.fixtures.FixtureTest;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.local.fixtures.Stage;
import dev.warren.local.fixtures.Stage.Scene;
import dev.warren.messaging.topology.Definitions;
import java.util.List;
import java.util.Map;
import java.util.Set;

class FixturesIT extends FixtureTest {

    FixturesIT() {
        super(new OrderStage());
    }

    /** The service also tells it as the order's timeline. */
    @Override
    protected void verify(Flow flow, Scene scene) {
        String order = scene.actual(flow.order());
        JsonNode end = scene.client().get("/orders/" + order).json();
        var last = flow.publishedBy("order-service").getLast();
        assertThat(end.get("settled").asBoolean()).isTrue();
        assertThat(end.get("status").asText()).isEqualTo(last.isA("order.confirmed") ? "CONFIRMED" : "CANCELLED");
        assertThat(end.get("reason").asText("")).isEqualTo(last.reason());

        JsonNode timeline = scene.client().get("/orders/" + order + "/events").json();
        assertThat(timeline.get("items").findValuesAsText("id"))
                .containsExactlyInAnyOrderElementsOf(flow.events().stream()
                        .filter(OrderStage::concerns)
                        .map(event -> scene.actual(event.id()))
                        .distinct()
                        .toList());
    }

    /** Customers who order and cancel, and time that passes. */
    static final class OrderStage extends Stage {

        OrderStage() {
            super(
                    OrderService.PARTICIPANT.name(),
                    OrderService.PARTICIPANT.consumes(),
                    vhost -> Definitions.of(vhost, List.of(OrderService.PARTICIPANT), Catalogue.names(), Set.of()));
        }

        /** Says orders in the version of the flow. */
        @Override
        protected Map<String, ?> configuration(Flow flow) {
            String placed =
                    flow.publishedBy(OrderService.PARTICIPANT.name()).getFirst().type();
            return Catalogue.newest(Catalogue.find(placed).orElseThrow()).name().equals(placed)
                    ? Map.of()
                    : Map.of("messaging.versions", placed);
        }

        @Override
        protected void begin(FlowEvent event, Scene scene) {
            if (event.isA("order.placed")) {
                place(event, scene);
                return;
            }
            String order = scene.actual(event.subject());
            switch (event.reason()) {
                case "BY_CUSTOMER" -> scene.client().post("/orders/" + order + "/cancel", "");
                case "CREDIT_TIMEOUT", "PAYMENT_TIMEOUT" ->
                    scene.change(
                            "update orders set deadline = now() - interval '1 hour' where id = '%s' and deadline is not null"
                                    .formatted(order));
                default -> throw new IllegalArgumentException("nobody begins " + event);
            }
        }

        private static void place(FlowEvent placed, Scene scene) {
            ObjectNode order = placed.data().deepCopy();
            order.remove(List.of("orderId", "total"));
            order.put("userId", scene.actual(order.get("userId").asText()));
            if (order.at("/paymentMethod/token").isTextual()) {
                order.set("paymentMethod", order.at("/paymentMethod/token"));
            }
            var accepted = scene.client().post("/orders", order.toString()).json();
            scene.bind(placed.subject(), accepted.get("id").asText());
        }

        /** Whether an event is in the timeline of its order. */
        static boolean concerns(FlowEvent event) {
            return event.publisher().equals(OrderService.PARTICIPANT.name())
                    || OrderService.PARTICIPANT.consumes().contains(event.type());
        }
    }
}
