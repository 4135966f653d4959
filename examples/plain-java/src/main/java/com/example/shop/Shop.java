package com.example.shop;

import dev.warren.Warren;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;

// manual:begin
/** Takes orders, and learns from somebody else when they are sent. */
public final class Shop implements AutoCloseable {

    private final DataSource database;
    private final Warren warren;

    public Shop(DataSource database, String broker) throws InterruptedException {
        this.database = database;
        warren = Warren.service("shop")
                .database(database)
                .broker(broker)
                .publishes(OrderPlaced.class)
                .on(ParcelSent.class, (sent, transaction) -> markAsSent(transaction.connection(), sent))
                .start();
    }

    /** The order and the news of it are committed together, or neither is. */
    public UUID place(String item) throws SQLException {
        var order = UUID.randomUUID();
        try (var transaction = database.getConnection()) {
            transaction.setAutoCommit(false);
            try (var insert = transaction.prepareStatement("insert into orders (id, item) values (?, ?)")) {
                insert.setObject(1, order);
                insert.setString(2, item);
                insert.executeUpdate();
            }
            warren.publish(transaction, new OrderPlaced(order, item));
            transaction.commit();
        }
        return order;
    }

    private static void markAsSent(Connection transaction, ParcelSent sent) throws SQLException {
        try (var update = transaction.prepareStatement("update orders set parcel = ? where id = ?")) {
            update.setString(1, sent.parcel());
            update.setObject(2, sent.order());
            update.executeUpdate();
        }
    }

    @Override
    public void close() throws InterruptedException {
        warren.close();
    }
}
// manual:end
