package com.example.shop;

import static com.example.shop.Checkout.CHECKOUT;
import static org.awaitility.Awaitility.await;

import com.example.shop.Checkout.Order;
import dev.warren.Warren;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.saga.SagaStatus;
import dev.warren.simulation.SagaVerifier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@WithBrokerAndDatabase
class CheckoutTest {

    @Test
    void in_every_order_of_replies_and_timeouts_a_paid_order_has_its_items() {
        SagaVerifier.of(CHECKOUT, new Order("1", List.of("pen", "ink"), "valid", "PT"))
                .cancellation()
                .atEnd("a paid order has its items", (order, inEffect) ->
                        !inEffect.contains("pay") || inEffect.containsAll(List.of("reserve[pen]", "reserve[ink]")))
                .verify();
    }

    @Test
    void the_sample_orders_are_completed_compensated_and_parked(TestDatabase database, TestVhost vhost) throws Exception {
        try (Warren warren = Shop.start(database.pool(), vhost.amqpUri().toString())) {
            warren.awaitBroker(Duration.ofMinutes(1));
            Shop.placeSampleOrders(warren);

            Map.of("1", SagaStatus.COMPLETED, "2", SagaStatus.COMPENSATED, "3", SagaStatus.PARKED)
                    .forEach((key, status) -> await().atMost(Duration.ofMinutes(1))
                            .until(() -> warren.sagas().find("checkout", key).orElseThrow().status() == status));
        }
    }
}
