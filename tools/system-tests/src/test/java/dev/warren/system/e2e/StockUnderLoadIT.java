package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.fixtures.Together;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Four concurrent orders compete for each of {@code -Dwarren.units}, on two instances of stock and of order-service.
 *
 * <p>Run {@code ./warren test stock} first, which builds that service.
 */
@EnabledIfSystemProperty(named = "warren.units", matches = "\\d+")
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class StockUnderLoadIT {

    private static final int UNITS = Integer.getInteger("warren.units", 0);
    private static final String VISA = "pm_card_visa";

    @AutoClose
    private final Rig rig = Rig.at(StockedShop.site("stock").with(StockedShop.APPROVALS));

    // The second instances are never killed.
    private final Edge shop = rig.add("order-service").edge();
    private final Edge stock = rig.addGuest("stock").edge();
    private final String user = StockedShop.register(rig.start().edge("order-service"));
    private final List<String> accepted = new ArrayList<>();

    StockUnderLoadIT() throws IOException {}

    @Test
    void exactly_the_units_are_sold_through_crashes_declines_and_cancellations() throws Exception {
        for (String sku : List.of("calm", "crash")) {
            stock.put("/articles/" + sku, Map.of("onHand", UNITS)).expect(200);
        }
        expectSold(UNITS, place("calm", 4 * UNITS, VISA));

        var placing = CompletableFuture.supplyAsync(() -> place("crash", 4 * UNITS, VISA), Thread::startVirtualThread);
        await().until(() -> count("crash", "reserved") > 0);
        var victims = List.of(rig.guests().getFirst(), rig.service("order-service"));
        victims.forEach(ServiceProcess::kill);
        assertThat(rig.live().count("order-service", "select count(*) from orders where deadline is null"))
                .as("the orders that ended before the crash")
                .isLessThan(8L * UNITS);
        victims.forEach(ServiceProcess::launch);
        List<String> sold = expectSold(UNITS, placing.get());
        rig.awaitReady();

        shop.post("/orders/%s/fulfill".formatted(sold.getFirst()));
        for (String order : sold) {
            shop.post("/orders/%s/cancel".formatted(order), Map.of("refundShipped", true));
        }
        awaitAvailable(UNITS - 1);
        for (String order : place("crash", UNITS - 1, "pm_card_chargeDeclined")) {
            assertThat(StockedShop.settled(shop, order).get("reason").asText()).isEqualTo("PAYMENT_DECLINED");
        }
        awaitAvailable(UNITS - 1);
        expectSold(UNITS - 1, place("crash", 2 * UNITS, VISA));

        Audit.of(rig, accepted);
        assertThat(count("crash", "onHand")).isEqualTo(UNITS - 1);
        assertThat(count("crash", "reserved")).isEqualTo(UNITS - 1);
    }

    /** A request that fails is repeated with its idempotency key, on the other instance. */
    private List<String> place(String sku, int orders, String card) {
        List<String> ids = Together.ask(orders, number -> {
            var key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
            var attempt = new AtomicInteger(number);
            return await().ignoreExceptionsInstanceOf(IOException.class)
                    .until(
                            () -> rig.instances("order-service")
                                    .get(attempt.getAndIncrement() % 2)
                                    .edge()
                                    .post("/orders", Orders.order(user, sku, 1, "5.00", card), key),
                            answer -> answer.status() < 300)
                    .body()
                    .get("id")
                    .asText();
        });
        accepted.addAll(ids);
        return ids;
    }

    private List<String> expectSold(int units, List<String> orders) {
        var confirmed = new ArrayList<String>();
        for (String id : orders) {
            var order = StockedShop.settled(shop, id);
            if (order.get("status").asText().equals("CONFIRMED")) {
                confirmed.add(id);
            } else {
                assertThat(order.path("refusalCode").asText()).isEqualTo("out-of-stock");
            }
        }
        assertThat(confirmed).hasSize(units);
        assertThat(orders)
                .filteredOn(
                        id -> !shop.read("/payments?orderId=" + id).get("items").isEmpty())
                .as("the orders with a payment")
                .isEqualTo(confirmed);
        return confirmed;
    }

    private void awaitAvailable(int units) {
        await().untilAsserted(() -> assertThat(count("crash", "available")).isEqualTo(units));
    }

    private int count(String sku, String field) {
        return stock.read("/articles/" + sku).get(field).asInt();
    }
}
