package com.example.shop;

import static com.example.shop.Checkout.CHARGE;
import static com.example.shop.Checkout.CHECKOUT;

import com.example.shop.Checkout.Done;
import com.example.shop.Checkout.Order;
import com.example.shop.Checkout.Refused;
import com.example.shop.Checkout.Release;
import com.example.shop.Checkout.Reserve;
import com.example.shop.Checkout.Ship;
import dev.warren.Warren;
import dev.warren.messaging.NonRetryableException;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** Runs the saga. Its participants are simulated here; usually they are other services. */
final class Shop {

    private Shop() {}

    static Warren start(DataSource database, String broker) throws InterruptedException {
        return Warren.service("shop")
                .database(database)
                .broker(broker)
                .saga(CHECKOUT)
                .effect(CHARGE, (order, idempotencyKey) -> {
                    if (order.card().equals("expired")) {
                        throw new NonRetryableException("the card has expired");
                    }
                })
                .publishes(Done.class, Refused.class)
                .on(Reserve.class, (line, transaction) -> transaction.publish(new Done(line.order())))
                .on(Release.class, (line, transaction) -> transaction.publish(new Done(line.order())))
                .on(Ship.class, (parcel, transaction) -> transaction.publish(parcel.country().equals("AQ")
                        ? new Refused(parcel.order(), "the carrier does not deliver to Antarctica")
                        : new Done(parcel.order())))
                .start();
    }

    /** A key starts one instance, so a restart does not place them again. */
    static void placeSampleOrders(Warren warren) throws SQLException {
        var items = List.of("pen", "ink");
        for (Order order : List.of(
                new Order("1", items, "valid", "PT"),
                new Order("2", items, "expired", "PT"),
                new Order("3", items, "valid", "AQ"))) {
            warren.transact(connection -> warren.startSaga(connection, CHECKOUT, order));
        }
    }
}
