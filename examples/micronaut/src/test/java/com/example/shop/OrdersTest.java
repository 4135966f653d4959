package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.warren.console.ConsoleServer;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.deadletters.Filter;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs on a real broker and database, which the test kit finds or starts. */
class OrdersTest {

    @Test
    void an_order_that_cannot_be_packed_is_retried_parked_and_redriven() throws Exception {
        var database = TestDatabase.fresh();
        try (var vhost = TestBroker.freshVhost();
                var application = ApplicationContext.run(
                        EmbeddedServer.class,
                        Map.of(
                                "micronaut.server.port", "-1",
                                "warren.console.port", "0",
                                "datasources.default.url", database.jdbcUrl(),
                                "datasources.default.username", database.owner(),
                                "datasources.default.password", database.password(),
                                "broker.uri", vhost.amqpUri().toString()))) {
            var readiness = application.getURI().resolve("/health/readiness").toURL();
            assertEquals(200, ((HttpURLConnection) readiness.openConnection()).getResponseCode());

            var orders = application.getApplicationContext().getBean(Orders.class);
            var pen = orders.place("pen");
            var book = orders.place("book");

            var letters = orders.warren.deadLetters();
            await().atMost(1, MINUTES).until(() -> letters.parked() == 1);
            assertEquals(3, letters.list(Filter.PARKED, Optional.empty(), 1).getFirst().attempts());
            assertEquals(List.of(book), orders.parcels());

            var console = application.getApplicationContext().getBean(ConsoleServer.class).uri();
            try (var groups = console.resolve("/api/dead-letters/groups").toURL().openStream()) {
                assertTrue(new String(groups.readAllBytes(), UTF_8).contains("no pen"));
            }

            try (var metrics = application.getURI().resolve("/prometheus").toURL().openStream()) {
                assertTrue(new String(metrics.readAllBytes(), UTF_8).contains("warren_outbox_pending"));
            }

            orders.restock("pen");

            await().atMost(1, MINUTES).until(orders::parcels, List.of(book, pen)::equals);
        }
    }
}
