package dev.warren.orders.storage;

import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.messaging.Occurrence;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.metrics.OrderMeters;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.Purchase;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** The orders as the runtime loads and saves them. */
@Singleton
public final class OrderStates implements States<OrderId, Order, OrderInput> {

    private static final String LOAD_BY_KEY = """
            select asked_id, %s
            from unnest(?::uuid[], ?::uuid[], ?::text[]) as asked (asked_id, asked_by, asked_key)
            join orders on user_id = asked_by and idempotency_key = asked_key
            where idempotency_key is not null""".formatted(OrderRows.TABLE.names());

    /** Without arrays, so that PostgreSQL reuses its plan. */
    private static final String LOAD_BY_ONE_KEY =
            "select ?::uuid as asked_id, %s from orders where user_id = ? and idempotency_key = ?"
                    .formatted(OrderRows.TABLE.names());

    /** A new order with a used key loads the earlier one. */
    private static final String BYTES = """
            select (select coalesce(sum(%1$s), 0) from orders where id = any(?))
                + (select coalesce(sum(%1$s), 0) from unnest(?::uuid[], ?::text[]) as asked (asked_by, asked_key)
                   join orders on user_id = asked_by and idempotency_key = asked_key
                   where idempotency_key is not null) as bytes""".formatted(OrderRows.BYTES);

    /** A stored line without its SKU and name. */
    private static final int LINE_BYTES = 200;

    private static final String DUE = "select id from orders where deadline <= ? order by deadline limit ?";

    /** In key order, as batches of other instances lock them. */
    private static final String POSTPONE = """
            with open as (select id from orders where deadline is not null order by id for update)
            update orders set deadline = deadline + ? * interval '1 millisecond' from open where orders.id = open.id""";

    private final OrderMeters meters;
    private final Outcomes outcomes;

    OrderStates(OrderMeters meters, Outcomes outcomes) {
        this.meters = meters;
        this.outcomes = outcomes;
    }

    /**
     * {@inheritDoc}
     *
     * <p>An order that is to be placed has a new id, so there is nothing to look for, unless its user has used its idempotency key
     * before: then the order of that time takes the place of the new one, and nothing new is decided.
     */
    @Override
    public Map<OrderId, Order> load(Connection transaction, Collection<OrderInput> inputs) throws SQLException {
        var ids = new HashSet<UUID>();
        var keyed = new ArrayList<Purchase>();
        for (OrderInput input : inputs) {
            if (!(input instanceof PlaceOrder order)) {
                ids.add(input.orderId().value());
            } else if (order.purchase().idempotencyKey() != null) {
                keyed.add(order.purchase());
            }
        }
        var locked = OrderRows.TABLE.deferLock(transaction, ids);
        var orders = new HashMap<OrderId, Order>();
        placedBefore(transaction, keyed).forEach(found -> orders.put(found.getKey(), found.getValue()));
        locked.get().forEach(order -> orders.putIfAbsent(order.id(), order));
        return orders;
    }

    @Override
    public long bytes(Connection transaction, Collection<OrderInput> inputs) throws SQLException {
        var stored = new ArrayList<UUID>();
        var placed = new ArrayList<Purchase>();
        for (OrderInput input : inputs) {
            if (input instanceof PlaceOrder order) {
                placed.add(order.purchase());
            } else {
                stored.add(input.orderId().value());
            }
        }
        List<Long> bytes = Sql.select(
                transaction,
                BYTES,
                row -> row.number("bytes"),
                Sql.ids(stored),
                Sql.array("uuid", placed, it -> it.userId().value()),
                Sql.array("text", placed, Purchase::idempotencyKey));
        return bytes.getFirst()
                + placed.stream()
                        .flatMap(it -> it.lines().stream())
                        .mapToLong(OrderStates::bytes)
                        .sum();
    }

    /** The SKU is stored twice, and a character takes up to three bytes. */
    private static long bytes(OrderLine line) {
        return LINE_BYTES
                + 3L
                        * (2 * Objects.toString(line.sku(), "").length()
                                + Objects.toString(line.name(), "").length());
    }

    /** The orders that have the same idempotency keys, by the id of the new order. */
    private static List<Map.Entry<OrderId, Order>> placedBefore(Connection transaction, List<Purchase> keyed)
            throws SQLException {
        if (keyed.isEmpty()) {
            return List.of();
        }
        Sql.Reader<Map.Entry<OrderId, Order>> reader =
                row -> Map.entry(new OrderId(row.id("asked_id")), OrderRows.read(row));
        Purchase first = keyed.getFirst();
        return keyed.size() == 1
                ? Sql.select(
                        transaction,
                        LOAD_BY_ONE_KEY,
                        reader,
                        first.id().value(),
                        first.userId().value(),
                        first.idempotencyKey())
                : Sql.select(
                        transaction,
                        LOAD_BY_KEY,
                        reader,
                        Sql.array("uuid", keyed, it -> it.id().value()),
                        Sql.array("uuid", keyed, it -> it.userId().value()),
                        Sql.array("text", keyed, Purchase::idempotencyKey));
    }

    @Override
    public void save(Connection transaction, Collection<Change<Order>> changes) throws SQLException {
        OrderRows.TABLE.save(transaction, changes);
    }

    @Override
    public void record(Connection transaction, List<Occurrence<OrderId>> occurrences) throws SQLException {
        OrderEvents.add(transaction, occurrences);
    }

    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public boolean hasDeadlineBefore(Order order, Instant time) {
        return order instanceof Order.Open open && open.deadline().isBefore(time);
    }

    @Override
    public List<OrderInput> due(Connection connection, Instant now, int limit) throws SQLException {
        return Sql.select(connection, DUE, row -> new DeadlinePassed(new OrderId(row.id("id"))), now, limit);
    }

    @Override
    public Map<OrderInput, String> steps(Connection connection, Collection<OrderInput> due) throws SQLException {
        var steps = new HashMap<OrderInput, String>();
        OrderRows.TABLE
                .steps(connection, due.stream().map(it -> it.orderId().value()).toList())
                .forEach((order, step) -> steps.put(new DeadlinePassed(new OrderId(order)), step));
        return steps;
    }

    @Override
    public void postpone(Connection transaction, Duration by) throws SQLException {
        Sql.update(transaction, POSTPONE, by.toMillis());
    }

    @Override
    public void committed(Collection<Change<Order>> changes) {
        meters.count(changes);
        changes.forEach(it -> outcomes.committed(it.after()));
    }
}
