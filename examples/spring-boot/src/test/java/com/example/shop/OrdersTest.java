package com.example.shop;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.warren.console.ConsoleServer;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.spring.WarrenTemplate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.web.client.RestClient;

/** Runs on a real broker and database, which the test kit finds or starts. */
class OrdersTest {

    @Test
    void an_order_that_cannot_be_packed_is_retried_parked_and_redriven() throws Exception {
        var database = TestDatabase.fresh();
        try (var vhost = TestBroker.freshVhost();
                var application = new SpringApplicationBuilder(Shop.class)
                        .run(
                                "--server.port=0",
                                "--warren.console.port=0",
                                "--spring.datasource.url=" + database.jdbcUrl(),
                                "--spring.datasource.username=" + database.owner(),
                                "--spring.datasource.password=" + database.password(),
                                "--spring.rabbitmq.addresses=" + vhost.amqpUri())) {
            var orders = application.getBean(Orders.class);
            var pen = orders.place("pen");
            var book = orders.place("book");

            var letters = application.getBean(WarrenTemplate.class).deadLetters();
            await().atMost(1, MINUTES).until(() -> letters.parked() == 1);
            assertEquals(3, letters.list(Filter.PARKED, Optional.empty(), 1).getFirst().attempts());
            assertEquals(List.of(book), orders.parcels());

            var client = RestClient.create(application.getBean(ConsoleServer.class).uri().toString());
            assertTrue(client.get().uri("api/session").retrieve().body(String.class).contains("shop"));
            assertTrue(client.get().uri("api/dead-letters/groups").retrieve().body(String.class).contains("no pen"));

            orders.restock("pen");

            await().atMost(1, MINUTES).until(orders::parcels, List.of(book, pen)::equals);
        }
    }
}
