package com.example.shop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.warren.Warren;
import dev.warren.local.OnRealParts;
import dev.warren.local.TestVhost;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

@OnRealParts
class ShopTest {

    @Test
    void an_order_is_sent_by_whoever_consumes_it(DataSource orders, DataSource parcels, TestVhost vhost) throws Exception {
        execute(orders, "create table orders (id uuid primary key, item text not null, parcel text)");
        var sent = new LinkedBlockingQueue<String>();
        try (var shop = new Shop(orders, vhost.amqpUri().toString());
                var dispatch = Warren.service("dispatch")
                        .database(parcels)
                        .broker(vhost.amqpUri().toString())
                        .publishes(ParcelSent.class)
                        .on(OrderPlaced.class, (order, transaction) -> {
                            transaction.publish(new ParcelSent(order.order(), "parcel of a " + order.item()));
                            sent.add(order.item());
                        })
                        .start()) {
            shop.place("book");

            assertEquals("book", sent.poll(30, TimeUnit.SECONDS));
            await().until(() -> parcels(orders).equals(List.of("parcel of a book")));
        }
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> parcels(DataSource orders) throws SQLException {
        var parcels = new ArrayList<String>();
        try (var connection = orders.getConnection();
                var rows = connection.createStatement().executeQuery("select parcel from orders")) {
            while (rows.next()) {
                parcels.add(rows.getString(1));
            }
        }
        return parcels;
    }
}
