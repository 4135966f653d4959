package dev.warren.system.e2e;

import static dev.warren.system.e2e.StockedShop.settled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.beans.ShopContract;
import dev.warren.events.OrderId;
import dev.warren.events.UserEvent;
import dev.warren.events.UserId;
import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.internal.events.EventMessages;
import dev.warren.messaging.PublishedEvent;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.Site.Extras;
import dev.warren.users.UserService;
import io.opentelemetry.api.trace.SpanContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs beside the order-service of data format 11, which is built in {@code -Dwarren.older}, and rolls back to it. */
@EnabledIfSystemProperty(named = "warren.older", matches = ".+")
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class ApprovalRollbackIT {

    @AutoClose
    private final Rig rig = Rig.at(StockedShop.site("rollback"));

    private final ServiceProcess newer = rig.service("order-service");
    private final ServiceProcess stock = rig.guests().getFirst();

    @Test
    void the_older_release_never_skips_an_approval_and_takes_over_after_the_documented_steps() throws Exception {
        rig.services().stream().filter(it -> it != newer).forEach(ServiceProcess::launch);
        stock.launch();
        newer.launch(new Extras(List.of(), StockedShop.APPROVALS));
        rig.awaitReady();
        String user = StockedShop.register(newer.edge());
        String refused = place(user, "unknown", "0.00");
        assertThat(settled(newer.edge(), refused).get("refusalCode").asText()).isEqualTo("unknown-article");

        stock.kill();
        String paid = place(user, "book", "5.00");
        List<String> waiting = List.of(paid, place(user, "book", "0.00"));
        ServiceProcess older = rig.add("order-service", Path.of(System.getProperty("warren.older")));
        start(older);
        for (String order : waiting) {
            await().until(() -> newer.edge()
                    .read("/orders/" + order)
                    .path("waitingFor")
                    .asText()
                    .equals("approval"));
            assertThat(older.edge().post("/orders/%s/resend".formatted(order)).status())
                    .isGreaterThanOrEqualTo(400);
        }
        newer.kill();
        repeatCreditReply(older, paid, user);
        String ordinary = confirmAnOrder(older.edge(), user);
        for (String order : waiting) {
            assertThat(older.edge().read("/orders/" + order).get("status").asText())
                    .isEqualTo("PLACED");
            assertThat(older.edge().read("/orders/%s/events".formatted(order)).toString())
                    .doesNotContain("payment-requested", "confirmed");
        }
        older.kill();

        // Without the setting, the waiting orders still get their answers.
        stock.launch();
        start(newer);
        waiting.forEach(order ->
                assertThat(settled(newer.edge(), order).get("status").asText()).isEqualTo("CONFIRMED"));
        newer.kill();
        start(older);

        Edge shop = older.edge();
        assertThat(shop.read("/orders").findValuesAsText("id"))
                .contains(refused, ordinary)
                .containsAll(waiting);
        assertThat(settled(shop, refused).get("status").asText()).isEqualTo("CANCELLED");
        for (String order : waiting) {
            shop.post("/orders/%s/cancel".formatted(order));
            assertThat(settled(shop, order).get("status").asText()).isEqualTo("CANCELLED");
        }
        confirmAnOrder(shop, user);
        assertThat(rig.live().count("order-service", "select count(*) from orders where reference = 'cart-7'"))
                .isEqualTo(3);
    }

    private static void start(ServiceProcess instance) {
        instance.launch();
        instance.awaitReady();
    }

    private String place(String user, String sku, String price) throws IOException {
        var order = new HashMap<>(Orders.order(user, sku, 1, price, "pm_card_visa"));
        order.put("reference", "cart-7");
        return newer.edge().post("/orders", order).expect(202).get("id").asText();
    }

    private static String confirmAnOrder(Edge shop, String user) throws IOException {
        String order = shop.post("/orders", Orders.order(user, "book", 1, "5.00", "pm_card_visa"))
                .expect(202)
                .get("id")
                .asText();
        assertThat(settled(shop, order).get("status").asText()).isEqualTo("CONFIRMED");
        return order;
    }

    /** Returns once the database has refused the older instance's decision. */
    private void repeatCreditReply(ServiceProcess older, String order, String user) throws Exception {
        int logged = Files.readString(older.log()).length();
        try (var broker = rig.broker().administrator().newConnection();
                var channel = broker.createChannel()) {
            var event = new UserEvent.CreditReserved(
                    new OrderId(UUID.fromString(order)), new UserId(UUID.fromString(user)), Money.parse("EUR 5"));
            var message = new EventMessages<>(UserService.DESCRIPTION.participant(), ShopContract.IMPERSONAL)
                    .write(
                            new PublishedEvent(event, 99, Instant.now().truncatedTo(ChronoUnit.MILLIS)),
                            null,
                            SpanContext.getInvalid());
            channel.basicPublish(message.exchange(), message.routingKey(), message.properties(), message.body());
        }
        await().until(() -> Files.readString(older.log()).substring(logged).contains("orders_approval_check"));
    }
}
