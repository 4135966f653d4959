package dev.warren.orders;

import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.OrderId;
import dev.warren.events.UserEvent;
import dev.warren.local.TestClient;
import dev.warren.local.internal.service.RunningService;
import dev.warren.orders.http.Bodies;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Turns approvals on and off. */
@Tag("slow")
class ApprovalRolloutIT {

    @AutoClose
    private final RunningOrderService shop = new RunningOrderService(0, Map.of());

    @Test
    void answers_still_count_after_the_setting_is_removed() {
        OrderId order;
        try (var service =
                RunningService.start(shop.properties(), Map.of("orders.approvals", List.of("stock", "fraud")))) {
            order = placeWithCredit(service.client());
            awaitWaitingFor("approval", service.client(), order);
        }
        shop.publish(new ApprovalEvent.ApprovalGranted(order, "stock"));

        try (var service = RunningService.start(shop.properties())) {
            awaitWaitingFor("payment", service.client(), placeWithCredit(service.client()));
            awaitWaitingFor("approval", service.client(), order);

            shop.publish(new ApprovalEvent.ApprovalGranted(order, "fraud"));
            awaitWaitingFor("payment", service.client(), order);
        }
    }

    @Test
    void a_malformed_setting_stops_the_start() {
        assertThatThrownBy(() -> shop.startService(Map.of("orders.approvals", "stock;fraud")))
                .hasStackTraceContaining("but was \"stock;fraud\"");
    }

    private OrderId placeWithCredit(TestClient client) {
        var order = OrderId.parse(client.post("/orders", Bodies.anOrder()).id());
        shop.publish(new UserEvent.CreditReserved(order, USER, TOTAL));
        return order;
    }

    private static void awaitWaitingFor(String what, TestClient client, OrderId order) {
        await().until(
                        () -> client.get("/orders/" + order)
                                .json(200)
                                .get("waitingFor")
                                .asText(),
                        what::equals);
    }
}
