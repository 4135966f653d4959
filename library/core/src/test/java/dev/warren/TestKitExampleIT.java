package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's example of the test kit. */
@Tag("slow")
class TestKitExampleIT {

    @Event("shop.order-placed.v1")
    record OrderPlaced(UUID order) {}

    // manual:begin
    @Test
    @WithBrokerAndDatabase
    void an_order_is_packed(DataSource database, TestVhost broker) throws Exception {
        var order = UUID.randomUUID();
        var packed = new CopyOnWriteArrayList<UUID>();
        try (Warren warren = Warren.service("shop")
                .database(database)
                .broker(broker.amqpUri().toString())
                .publishes(OrderPlaced.class)
                .on(OrderPlaced.class, (placed, transaction) -> packed.add(placed.order()))
                .start()) {
            warren.awaitBroker(Duration.ofMinutes(2));
            warren.transact(connection -> {
                warren.publish(connection, new OrderPlaced(order));
                return order;
            });
            warren.awaitIdle(Duration.ofMinutes(2));
        }
        assertThat(packed).containsExactly(order);
    }
    // manual:end
}
