package com.example.stock;

import com.example.stock.Events.ArticleUnits;
import com.example.stock.Events.Units;
import dev.warren.messaging.database.Sql;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/** The units of each order that has a shipment or a return. Lock the order before you use them. */
@Singleton
class OrderUnits {

    /** The sums over all articles of an order. */
    record Total(long open, long removed) {}

    private final Connection transaction;

    OrderUnits(Connection transaction) {
        this.transaction = transaction;
    }

    void save(UUID order, Units units) throws SQLException {
        String sql = """
                insert into order_units select ?, * from unnest(?::text[], ?::bigint[], ?::bigint[])
                on conflict (order_id, sku) do update set open = excluded.open, removed = excluded.removed""";
        Sql.update(
                transaction,
                sql,
                order,
                Sql.array("text", units.articles(), ArticleUnits::sku),
                Sql.array("bigint", units.articles(), it -> (long) it.open()),
                Sql.array("bigint", units.articles(), it -> (long) it.removed()));
        Sql.update(transaction, "update reservations set revision = ? where order_id = ?", units.revision(), order);
    }

    void shipOpen(UUID order) throws SQLException {
        Sql.update(transaction, "update order_units set removed = removed + open, open = 0 where order_id = ?", order);
    }

    Total total(UUID order) throws SQLException {
        String sql = "select sum(open) as open, sum(removed) as removed from order_units where order_id = ?";
        return Sql.select(transaction, sql, row -> new Total(row.number("open"), row.number("removed")), order)
                .getFirst();
    }
}
