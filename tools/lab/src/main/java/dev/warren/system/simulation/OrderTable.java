package dev.warren.system.simulation;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.Occurrence;
import dev.warren.messaging.Occurrence.Direction;
import dev.warren.messaging.States;
import dev.warren.messaging.States.Change;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.Purchase;
import dev.warren.simulation.internal.MemoryDatabase;
import dev.warren.simulation.internal.Waiting;
import dev.warren.system.check.Ledger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Orders in memory, with the unique index over user and idempotency key. */
final class OrderTable implements States<OrderId, Order, OrderInput> {

    private record Key(UserId user, String key) {
        static @Nullable Key of(Purchase purchase) {
            return purchase.idempotencyKey() == null ? null : new Key(purchase.userId(), purchase.idempotencyKey());
        }
    }

    private final MemoryDatabase database;
    final Map<OrderId, Order> rows = new LinkedHashMap<>();
    private final Map<Key, OrderId> byKey = new HashMap<>();

    /** Of all orders; like the table it takes no line a second time. */
    final Set<Ledger.Line> timelines = new LinkedHashSet<>();

    private final Waiting<Order, OrderInput> waiting = new Waiting<>(
            rows,
            order -> order instanceof Order.Open open ? open.deadline() : null,
            order -> new DeadlinePassed(order.id()));

    OrderTable(MemoryDatabase database) {
        this.database = database;
        database.deadlines = waiting::deadlines;
    }

    @Override
    public Map<OrderId, Order> load(Connection transaction, Collection<OrderInput> inputs) {
        var loaded = new HashMap<OrderId, Order>();
        for (var input : inputs) {
            Order order =
                    input instanceof PlaceOrder asked ? placedBefore(asked.purchase()) : rows.get(input.orderId());
            if (order != null) {
                loaded.put(input.orderId(), order);
            }
        }
        return loaded;
    }

    private @Nullable Order placedBefore(Purchase purchase) {
        Key key = Key.of(purchase);
        return key == null || !byKey.containsKey(key) ? null : rows.get(byKey.get(key));
    }

    @Override
    public void save(Connection transaction, Collection<Change<Order>> changes) throws SQLException {
        var taken = new HashSet<>(byKey.keySet());
        for (var change : changes) {
            Order order = change.after();
            Key key = Key.of(order.purchase());
            if (change.before() == null && (rows.containsKey(order.id()) || key != null && !taken.add(key))) {
                throw new SQLException("duplicate key value violates unique constraint", "23505");
            }
            database.change(() -> {
                rows.put(order.id(), order);
                if (key != null) {
                    byKey.put(key, order.id());
                }
            });
        }
    }

    @Override
    public void record(Connection transaction, List<Occurrence<OrderId>> occurrences) {
        for (var it : occurrences) {
            var line = new Ledger.Line(it.key().value(), it.eventId(), it.direction() == Direction.SAID);
            database.change(() -> timelines.add(line));
        }
    }

    @Override
    public List<OrderInput> due(Connection connection, Instant now, int limit) {
        return waiting.due(now, limit);
    }

    @Override
    public void postpone(Connection transaction, Duration by) {
        for (Order order : List.copyOf(rows.values())) {
            if (order instanceof Order.Open open) {
                database.change(() -> rows.put(order.id(), open.postponed(by)));
            }
        }
    }
}
