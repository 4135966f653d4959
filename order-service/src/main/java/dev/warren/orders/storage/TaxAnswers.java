package dev.warren.orders.storage;

import dev.warren.events.OrderTaxes;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;

/** Replies to {@code order.taxes.v1}. Thread-safe. */
@Singleton
public final class TaxAnswers {

    public OrderTaxes.Found of(OrderTaxes question) throws SQLException {
        return new OrderTaxes.Found(List.of());
    }
}
