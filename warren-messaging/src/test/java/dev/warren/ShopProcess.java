package dev.warren;

import dev.warren.WarrenIT.OrderPlaced;
import dev.warren.WarrenIT.ParcelSent;
import dev.warren.local.Place;
import dev.warren.messaging.FailPoint;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A shop in a process of its own, where orders are placed until it dies. */
final class ShopProcess {

    static final String TABLE = "create table orders (id uuid primary key, parcels int not null default 0)";

    private ShopProcess() {}

    /** Counts the parcels of each order. */
    static Warren open(DataSource orders, String broker) throws InterruptedException {
        return Warren.service("shop")
                .database(orders)
                .broker(broker)
                .publishes(OrderPlaced.class)
                .on(
                        ParcelSent.class,
                        (parcel, transaction) -> Sql.update(
                                transaction.connection(),
                                "update orders set parcels = parcels + 1 where id = ?",
                                parcel.order()))
                .start();
    }

    static void place(Warren shop, DataSource orders) throws Exception {
        var id = UUID.randomUUID();
        Sql.transact(orders, transaction -> {
            shop.publish(transaction, new OrderPlaced(id, id.toString()));
            return Sql.update(transaction, "insert into orders (id) values (?)", id);
        });
    }

    public static void main(String[] args) throws Exception {
        var orders = new PGSimpleDataSource();
        orders.setURL(args[0]);
        orders.setUser(args[1]);
        orders.setPassword(args[2]);
        var shop = open(orders, args[3]);
        while (System.in.available() == 0) {
            place(shop, orders);
        }
    }

    /** Returns the exit code, once it has halted at the n-th time that it reached the point. */
    static int dieAt(FailPoint point, int times, List<String> arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-Dwarren.fail-point=" + point + ":" + times));
        command.addAll(Place.flags());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ShopProcess.class.getName()));
        command.addAll(arguments);
        Path log = Files.createTempFile(Files.createDirectories(Path.of("target", "shop")), "process-", ".log");
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
    }
}
