package com.example.shop;

import dev.warren.Warren;
import io.micronaut.context.annotation.Value;
import io.micronaut.data.connection.jdbc.advice.DelegatingDataSource;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.transaction.annotation.Transactional;
import jakarta.annotation.PreDestroy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/** Takes orders, and packs them when it consumes them. */
@Controller("/orders")
@ExecuteOn(TaskExecutors.BLOCKING)
public class Orders {

    private final Connection transaction;
    private final Warren warren;

    /** @param transaction whichever belongs to the caller of a method below */
    public Orders(Connection transaction, DataSource database, @Value("${broker.uri}") String broker)
            throws InterruptedException {
        this.transaction = transaction;
        warren = Warren.service("shop")
                .database(DelegatingDataSource.unwrapDataSource(database))
                .broker(broker)
                .publishes(OrderPlaced.class)
                .on(OrderPlaced.class, (placed, handling) -> pack(handling.connection(), placed))
                .start();
    }

    /** The order and the news of it are committed together, or neither is. */
    @Post
    @Transactional
    public UUID place(@QueryValue String item) throws SQLException {
        var order = UUID.randomUUID();
        try (var insert = transaction.prepareStatement("insert into orders (id, item) values (?, ?)")) {
            insert.setObject(1, order);
            insert.setString(2, item);
            insert.executeUpdate();
        }
        warren.publish(transaction, new OrderPlaced(order, item));
        return order;
    }

    /** Once for each order, in one transaction with what it stores. */
    private static void pack(Connection transaction, OrderPlaced placed) throws SQLException {
        try (var update = transaction.prepareStatement("update orders set packed = true where id = ?")) {
            update.setObject(1, placed.order());
            update.executeUpdate();
        }
    }

    @PreDestroy
    void close() throws InterruptedException {
        warren.close();
    }

    @Get("/packed")
    @Transactional
    public List<UUID> packed() throws SQLException {
        var packed = new ArrayList<UUID>();
        try (var select = transaction.prepareStatement("select id from orders where packed");
                var rows = select.executeQuery()) {
            while (rows.next()) {
                packed.add(rows.getObject(1, UUID.class));
            }
        }
        return packed;
    }
}
