package com.example.shop;

import java.time.Duration;
import dev.warren.Warren;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/** Accepts orders and packs each of them once. */
public final class Shop {

    // manual:begin
    private final DataSource database;
    final Warren warren;

    public Shop(DataSource database, String broker) throws InterruptedException {
        this.database = database;
        warren = Warren.service("shop")
                .database(database)
                .broker(broker)
                .publishes(OrderPlaced.class)
                .on(OrderPlaced.class, Shop::pack)
                .retries(OrderPlaced.class, Retries.times(2, Duration.ofSeconds(1)))
                .start();
    }

    /** The order and its event are committed together, or neither is. */
    public UUID place(String item) throws SQLException {
        var order = UUID.randomUUID();
        return warren.transact(transaction -> {
            Sql.update(transaction, "insert into orders values (?, ?)", order, item);
            warren.publish(transaction, new OrderPlaced(order, item));
            return order;
        });
    }

    private static void pack(OrderPlaced placed, Warren.Transaction transaction) throws SQLException {
        String sql = "insert into parcels select ? from shelf where item = ?";
        if (Sql.update(transaction.connection(), sql, placed.order(), placed.item()) == 0) {
            throw new IllegalStateException("no " + placed.item() + " on the shelf");
        }
    }
    // manual:end

    /** Restocks an item and returns the number of dead letters that are redriven. */
    public long restock(String item) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, "insert into shelf values (?) on conflict do nothing", item));
        var outOfStock = Filter.parkedWithReason("no " + item + " on the shelf");
        return warren.deadLetters().redrive(outOfStock, false, "restock").matching();
    }

    public List<UUID> parcels() throws SQLException {
        return Sql.select(database, "select order_id from parcels", row -> row.id("order_id"));
    }
}
