package dev.warren.orders;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rabbitmq.client.Channel;
import io.micronaut.context.annotation.Requires;
import io.micronaut.rabbitmq.annotation.Queue;
import io.micronaut.rabbitmq.annotation.RabbitListener;
import io.micronaut.rabbitmq.connect.ChannelInitializer;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's plain {@code @RabbitListener} reads the events that order-service really publishes. */
@Tag("slow")
class RabbitListenerIT {

    private static final String ENABLED = "test.rabbit-listener";

    @Requires(property = ENABLED)
    // manual:begin
    @RabbitListener
    static class Cancellations {

        @JsonIgnoreProperties(ignoreUnknown = true)
        record OrderCancelled(UUID orderId) {}

        static final Set<UUID> DO_NOT_SHIP = ConcurrentHashMap.newKeySet();

        @Queue("points-team.listener")
        void on(OrderCancelled event) {
            DO_NOT_SHIP.add(event.orderId());
        }
    }
    // manual:end

    /** Takes the place of {@code ./warren listener add}. */
    @Singleton
    @Requires(property = ENABLED)
    static class ListenerQueue extends ChannelInitializer {

        @Override
        public void initialize(Channel channel, String name) throws IOException {
            channel.queueDeclare("points-team.listener", true, false, false, Map.of("x-queue-type", "quorum"));
            channel.queueBind("points-team.listener", "order.events", "order.cancelled.v1");
        }
    }

    @Test
    void a_rabbit_listener_receives_a_cancellation() {
        try (var service = RunningOrderService.start(Map.of(ENABLED, true))) {
            String order = service.post("/orders", """
                    {"userId":"%s","paymentMethod":"pm_card_visa",
                     "items":[{"sku":"TEA","quantity":1,"unitPrice":{"amount":"4.00","currency":"EUR"}}]}""".formatted(Fixtures.USER)).id();

            service.cancel(order);

            await().until(() -> Cancellations.DO_NOT_SHIP.contains(UUID.fromString(order)));
        }
    }
}
