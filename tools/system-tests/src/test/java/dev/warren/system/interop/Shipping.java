package dev.warren.system.interop;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/** A Warren service between other teams' exchanges and queues. It ships every order. */
final class Shipping {

    @Event("order.received.v1")
    record Order(String reference) {}

    @Event("parcel.shipped.v1")
    record Shipped(String reference) {}

    private Shipping() {}

    /** Takes the JDBC URL, user and password, the broker URI, and the number of orders after which the handler hangs. */
    public static void main(String[] arguments) throws InterruptedException {
        var database = new HikariDataSource();
        database.setJdbcUrl(arguments[0]);
        database.setUsername(arguments[1]);
        database.setPassword(arguments[2]);
        var commits = new Semaphore(Integer.parseInt(arguments[4]));
        Warren.service("shipping")
                .database(database)
                .broker(arguments[3])
                .consumes(Order.class, from -> from.queue("shipping.orders").idFromField("reference"))
                .publishes(
                        Shipped.class,
                        to -> to.exchange("shipments").header("__TypeId__", SpringTeam.Shipment.class.getName()))
                .on(Order.class, (order, transaction) -> {
                    Sql.update(transaction.connection(), "insert into parcels values (?)", order.reference());
                    transaction.publish(new Shipped(order.reference()));
                    commits.acquireUninterruptibly();
                })
                .start();
        new CountDownLatch(1).await();
    }
}
