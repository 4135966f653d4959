package com.example.loyalty;

import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.loyalty.OrderConfirmed.Money;
import com.example.loyalty.Points.Balance;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@WithBrokerAndDatabase
class BalancesTest {

    @Singleton
    @Requires(property = "test.catch-up", value = "true")
    static class CatchUp implements WarrenCustomizer {
        @Override
        public void customize(WarrenBuilder service) {
            service.catchesUp();
        }
    }

    @Test
    void cancelled_and_returned_units_leave_no_points(TestDatabase database, TestVhost broker) throws Exception {
        Flow flow = Flow.named("cancelled-after-payment");
        FlowEvent confirmed = find(flow, "order.confirmed");
        FlowEvent cancelled = find(flow, "order.cancelled");
        FlowEvent free = FlowEvent.parse(confirmed.toString().replaceAll("\"amount\":\"[0-9.]+\"", "\"amount\":\"0.00\""));
        // Of 64.40, the teapot is worth 26.90 and the tea 25.00, for which nothing more is refunded.
        List<FlowEvent> returns = Flow.named("returned").events().stream()
                .filter(it -> it.isA("order.items-returned"))
                .toList();
        FlowEvent teapot = returns.getFirst();
        FlowEvent tea = FlowEvent.parse(
                returns.getLast().toString().replace("\"refund\":{\"amount\":\"25.00\"", "\"refund\":{\"amount\":\"0.00\""));

        try (var application = start(database, broker, false)) {
            assertEquals(
                    List.of(64L, -64L),
                    replay(application, broker, confirmed, confirmed, cancelled, cancelled, confirmed));
            assertEquals(List.of(), replay(application, broker, cancelled, confirmed));
            assertEquals(List.of(), replay(application, broker, free, cancelled));
            assertEquals(
                    List.of(64L, -27L, -25L, -12L),
                    replay(application, broker, confirmed, teapot, teapot, tea, cancelled));
            assertEquals(List.of(), replay(application, broker, cancelled, teapot, confirmed));
            assertEquals(List.of(), application.getBean(Points.class).balances());

            assertEquals(List.of(64L, -25L, -27L), replay(application, broker, tea, confirmed, teapot, tea));
            assertEquals(12, application.getBean(Points.class).balances().getFirst().points());
        }
    }

    @Test
    void a_service_that_catches_up_has_the_points_of_one_that_ran_from_the_start(
            TestDatabase database, TestVhost broker) throws Exception {
        var user = UUID.randomUUID();
        var total = new Money(BigDecimal.TEN, "EUR");
        var returned = new OrderConfirmed(UUID.randomUUID(), user, total);
        var shopDatabase = TestDatabase.fresh().pool();
        try (var pool = (AutoCloseable) shopDatabase;
                Warren shop = Warren.service("order-service")
                        .database(shopDatabase)
                        .broker(broker.amqpUri().toString())
                        .publishes(OrderConfirmed.class, OrderCancelled.class)
                        .start()) {
            shop.awaitBroker(ofMinutes(1));
            publish(shop, returned);
            publish(shop, new OrderConfirmed(UUID.randomUUID(), user, total));
            publish(shop, new OrderConfirmed(UUID.randomUUID(), user, total));

            try (var application = start(database, broker, true)) {
                Warren loyalty = application.getBean(WarrenTemplate.class).warren();
                loyalty.awaitBroker(ofMinutes(1));
                publish(shop, new OrderCancelled(returned.orderId(), user));
                publish(shop, new OrderConfirmed(UUID.randomUUID(), user, new Money(BigDecimal.ONE, "EUR")));
                assertTrue(Await.until(Await.LIMIT, loyalty::isReady));
                loyalty.awaitIdle(ofMinutes(1));

                assertEquals(List.of(new Balance(user, 21)), application.getBean(Points.class).balances());
            }
        }
    }

    private static void publish(Warren shop, Object event) throws Exception {
        shop.transact(transaction -> {
            shop.publish(transaction, event);
            return event;
        });
        shop.awaitIdle(ofMinutes(1));
    }

    private static FlowEvent find(Flow flow, String type) {
        return flow.events().stream().filter(it -> it.isA(type)).findFirst().orElseThrow();
    }

    /** Delivers the events as those of a new order, each with a new id. Returns the published changes of its points. */
    private static List<Long> replay(ApplicationContext application, TestVhost broker, FlowEvent... events)
            throws InterruptedException {
        String order = UUID.randomUUID().toString();
        List<FlowEvent> copies = Stream.of(events)
                .map(it -> FlowEvent.parse(it.toString().replace(it.order(), order)))
                .map(it -> it.with("id", UUID.randomUUID().toString()))
                .toList();
        Warren warren = application.getBean(WarrenTemplate.class).warren();
        return new Flow("order", copies).replay("loyalty", broker, warren::awaitIdle).published().stream()
                .map(it -> it.data().get("points").asLong() * (it.isA("loyalty.points-earned") ? 1 : -1))
                .toList();
    }

    private static ApplicationContext start(TestDatabase database, TestVhost broker, boolean catchesUp) {
        var settings = new HashMap<String, Object>(database.settings());
        settings.put("rabbitmq.uri", broker.amqpUri().toString());
        settings.put("test.catch-up", catchesUp);
        return ApplicationContext.run(settings);
    }
}
