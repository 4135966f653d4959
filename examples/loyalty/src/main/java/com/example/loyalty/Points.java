package com.example.loyalty;

import dev.warren.WarrenBuilder;
import dev.warren.messaging.database.Sql;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.transaction.annotation.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** Awards one point for each whole unit of a confirmed order's total that is neither returned nor cancelled. */
@Controller
@ExecuteOn(TaskExecutors.BLOCKING)
public class Points implements WarrenCustomizer {

    private final Connection transaction;
    private final WarrenTemplate warren;

    /** @param transaction a proxy for the connection of the current transaction */
    public Points(Connection transaction, WarrenTemplate warren) {
        this.transaction = transaction;
        this.warren = warren;
    }

    @Override
    public void customize(WarrenBuilder service) {
        service.publishes(PointsEarned.class, PointsRevoked.class);
    }

    /** The row and the event are committed together, or neither is. */
    @WarrenListener(retries = 2)
    void award(OrderConfirmed order) throws SQLException {
        long points = order.total().amount().longValue();
        // After a restore of its database, the shop can confirm an order again in a new event.
        String sql = "insert into points values (?, ?, ?) on conflict (order_id) do nothing";
        if (Sql.update(transaction, sql, order.orderId(), order.userId(), points) == 1 && points > 0) {
            warren.publish(new PointsEarned(order.orderId(), order.userId(), points));
        }
    }

    /** A return can arrive twice, or before the confirmation, for which it then stands in. */
    @WarrenListener(retries = 2)
    void deduct(ItemsReturned units) throws SQLException {
        award(new OrderConfirmed(units.orderId(), units.userId(), units.total()));
        long points = lock(units.orderId());
        String insert = "insert into returns values (?, ?, ?) on conflict do nothing";
        Sql.update(transaction, insert, units.orderId(), units.number(), units.worth());
        // Rounded once for the order, so that returning everything in parts leaves no point.
        String kept = "select greatest(floor(? - sum(worth)), 0) as points from returns where order_id = ?";
        long left = Sql.select(transaction, kept, row -> row.number("points"), units.total().amount(), units.orderId())
                .getFirst();
        takeBack(units.orderId(), units.userId(), points - left);
    }

    /** A cancellation can arrive first. Its row without points then keeps the confirmation from awarding any. */
    @WarrenListener(retries = 2)
    void revoke(OrderCancelled order) throws SQLException {
        String insert = "insert into points values (?, ?, 0) on conflict (order_id) do nothing";
        Sql.update(transaction, insert, order.orderId(), order.userId());
        takeBack(order.orderId(), order.userId(), lock(order.orderId()));
    }

    /** Returns the order's points. Its other events wait until this transaction ends. */
    private long lock(UUID order) throws SQLException {
        String sql = "select points from points where order_id = ? for update";
        return Sql.select(transaction, sql, row -> row.number("points"), order).getFirst();
    }

    private void takeBack(UUID order, UUID user, long points) throws SQLException {
        if (points > 0) {
            Sql.update(transaction, "update points set points = points - ? where order_id = ?", points, order);
            warren.publish(new PointsRevoked(order, user, points));
        }
    }

    public record Balance(UUID userId, long points) {}

    @Get("/points")
    @Transactional
    public List<Balance> balances() throws SQLException {
        String sql = """
                select user_id, sum(points) as points from points where points > 0
                group by user_id order by points desc limit 100""";
        return Sql.select(transaction, sql, row -> new Balance(row.id("user_id"), row.number("points")));
    }
}
