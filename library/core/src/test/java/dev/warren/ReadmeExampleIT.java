package dev.warren;

import static org.awaitility.Awaitility.await;

import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.database.Sql;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the library example of the README. */
@WithBrokerAndDatabase
@Tag("slow")
class ReadmeExampleIT {

    @Test
    void the_order_is_packed(DataSource dataSource, TestVhost vhost) throws Exception {
        Sql.transact(dataSource, it -> Sql.update(it, "create table orders (id uuid); create table parcels (id uuid)"));
        String brokerUri = vhost.amqpUri().toString();
        var id = UUID.randomUUID();

        // manual:begin
        @Event("shop.order-placed.v1")
        record OrderPlaced(UUID id) {}

        Warren warren = Warren.service("shop")
                .database(dataSource)
                .broker(brokerUri)
                .publishes(OrderPlaced.class)
                .on(OrderPlaced.class, (e, tx) -> Sql.update(tx.connection(), "insert into parcels values (?)", e.id()))
                .start();

        warren.transact(connection -> {
            Sql.update(connection, "insert into orders values (?)", id);
            warren.publish(connection, new OrderPlaced(id));
            return id;
        });
        // manual:end

        try (warren) {
            await().until(
                            () -> Sql.select(dataSource, "select id from parcels", row -> row.id("id")),
                            List.of(id)::equals);
        }
    }
}
