package dev.warren.orders.customers;

import dev.warren.events.Search;
import dev.warren.events.UserLookup;
import dev.warren.orders.storage.Orders;
import jakarta.inject.Singleton;
import java.sql.SQLException;

/** Replies to {@code order.open.v1} with the orders that keep a customer from erasing their account. Thread-safe. */
@Singleton
public final class UnfinishedOrders {

    private final Orders orders;

    UnfinishedOrders(Orders orders) {
        this.orders = orders;
    }

    public Search.Hits of(UserLookup user) throws SQLException {
        return new Search.Hits(orders.unsettled(user.userId(), Search.MOST_HITS + 1));
    }
}
