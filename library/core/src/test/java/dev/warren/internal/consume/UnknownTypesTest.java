package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Envelope;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.support.Participant;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnknownTypesTest {

    private static final Participant SHOP = new Participant("shop", "shop", Set.of("order.placed.v1"));
    private static final String NEW_TYPE = "order.paid.v1";

    private static Delivery delivery(String exchange, String routingKey, BasicProperties properties) {
        return new Delivery(null, new Envelope(1, false, exchange, routingKey), properties, new byte[0]);
    }

    private static Delivery published(String exchange, String routingKey) {
        return delivery(
                exchange,
                routingKey,
                new BasicProperties.Builder().type(NEW_TYPE).build());
    }

    /** Returns how long the message waits in all, up to an hour. */
    private static Duration postponedFor(Delivery first) {
        Duration total = Duration.ZERO;
        Delivery delivery = first;
        while (total.toHours() == 0 && UnknownTypes.postponement(delivery).isPresent()) {
            var copy = FailedMessages.copy(
                    new Recipient(SHOP, null),
                    SHOP.queue(),
                    delivery,
                    UnknownTypes.postponement(delivery).get(),
                    Instant.EPOCH);
            assertThat(copy.attempt()).isZero();
            total = total.plus(copy.delay());
            delivery = delivery(SHOP.ownExchange(), SHOP.queue(), copy.message().properties());
        }
        return total;
    }

    @Test
    void a_type_that_is_bound_to_the_queue_waits_a_minute_for_an_instance_that_handles_it() {
        assertThat(postponedFor(published("order.events", NEW_TYPE))).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void a_type_that_came_under_another_routing_key_does_not_wait() {
        assertThat(postponedFor(published("order.events", "order.placed.v1"))).isZero();
    }
}
