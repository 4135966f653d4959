package com.example.stock;

import com.example.stock.Articles.Share;
import com.example.stock.Events.Units;
import com.example.stock.OrderUnits.Total;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The units of each order. Lock the order before you change it, and before you lock its articles. */
@Singleton
class Reservations {

    enum State {
        /** The order reserves no units: it is new, refused or cancelled, or all its units were restocked. */
        RELEASED,
        RESERVED,
        /** The order is cancelled, but its units may have been shipped. */
        HELD,
        /** The units have left the warehouse. Only a return brings them back. */
        SHIPPED;

        boolean reservesUnits() {
            return this == RESERVED || this == HELD;
        }
    }

    /** @param sku the article that is short or unknown */
    record Refusal(String code, @Nullable String sku) {}

    /**
     * @param refusal the answer to every further request
     * @param revision the revision of its {@link OrderUnits}; 0 if it has none
     */
    record Reservation(
            UUID id,
            State state,
            boolean answered,
            @Nullable Refusal refusal,
            int revision) {}

    private final Connection transaction;
    private final Articles articles;
    private final OrderUnits orderUnits;

    Reservations(Connection transaction, Articles articles, OrderUnits orderUnits) {
        this.transaction = transaction;
        this.articles = articles;
        this.orderUnits = orderUnits;
    }

    /**
     * Creates the row if necessary. The instances take turns, because their batches would otherwise lock the same
     * articles in different orders, and deadlock.
     */
    Reservation lock(UUID order) throws SQLException {
        String create = """
                insert into reservations (order_id) select ? from pg_advisory_xact_lock(hashtext('reservations'))
                on conflict do nothing returning *""";
        List<Reservation> created = Sql.select(transaction, create, Reservations::read, order);
        String sql = "select * from reservations where order_id = ? for update";
        return (created.isEmpty() ? Sql.select(transaction, sql, Reservations::read, order) : created).getFirst();
    }

    List<UUID> list(State state, UUID after) throws SQLException {
        // With "state = ?", the planner would walk through all reservations in search of a frequent state.
        // It expects few rows in this range, and would read and sort them all if it knew the limit.
        String sql = """
                select order_id from reservations where (state, order_id) > (?, ?) and state <= ?
                order by state, order_id limit (select 1000)""";
        return Sql.select(transaction, sql, row -> row.id("order_id"), state, after, state);
    }

    /**
     * Stores the answer. It also counts the events that came before the request, because the shop does not wait for an
     * approver that is not listed.
     *
     * @param items the ordered units of the tracked articles
     */
    void answer(Reservation order, Map<String, Long> items, @Nullable Refusal refusal) throws SQLException {
        var skus = Sql.array("text", items.entrySet(), Map.Entry::getKey);
        var quantities = Sql.array("bigint", items.entrySet(), Map.Entry::getValue);
        boolean reserves = refusal == null && order.state() != State.SHIPPED;
        if (reserves && order.revision() == 0) {
            // Nearly every order reserves all its units, which takes one statement instead of four.
            String reserve = """
                    with answered as (
                        update reservations set answered = true, state = 'RESERVED' where order_id = ? returning order_id
                    ), items as (
                        insert into reservation_items select * from answered, unnest(?::text[], ?::bigint[]) returning *
                    ) update articles set reserved = reserved + quantity from items where items.sku = articles.sku""";
            Sql.update(transaction, reserve, order.id(), skus, quantities);
            return;
        }
        String sql = """
                with answered as (update reservations set answered = true where order_id = ? returning order_id)
                insert into reservation_items select * from answered, unnest(?::text[], ?::bigint[])""";
        Sql.update(transaction, sql, order.id(), skus, quantities);
        if (refusal != null) {
            refuse(order, refusal);
        }
        enter(order, reserves ? State.RESERVED : order.state(), List.of());
    }

    /** Refuses further requests, even if the order was granted or is not known yet, and moves any reserved units. */
    void cancel(Reservation order, State to) throws SQLException {
        refuse(order, new Refusal("cancelled", null));
        if (order.state().reservesUnits() || to == State.SHIPPED) {
            move(order, to);
        }
    }

    /** The first refusal stays. */
    private void refuse(Reservation order, Refusal refusal) throws SQLException {
        String sql = "update reservations set refusal = ?, refused_sku = ? where order_id = ? and refusal is null";
        Sql.update(transaction, sql, refusal.code(), refusal.sku(), order.id());
    }

    /** Changes the order's state. Units that a shipment or a return has already moved stay where they are. */
    void move(Reservation order, State to) throws SQLException {
        if (order.state() == to) {
            return;
        }
        List<Share> before = shares(order);
        if (to == State.SHIPPED && order.revision() > 0) {
            orderUnits.shipOpen(order.id());
        }
        enter(order, to, before);
    }

    /** Follows the shop's count, unless a later one has overtaken it. Returns the order as it is afterwards. */
    Reservation follow(Reservation order, @Nullable Units units) throws SQLException {
        // The same revision counts again, because a restored shop can have given it to other units.
        if (units == null || units.revision() < order.revision()) {
            return order;
        }
        List<Share> before = shares(order);
        orderUnits.save(order.id(), units);
        State otherwise = order.answered() && order.refusal() == null ? State.RESERVED : State.RELEASED;
        enter(lock(order.id()), order.state().reservesUnits() ? order.state() : otherwise, before);
        return lock(order.id());
    }

    /** Stores the state, and brings the counts of the articles up to date. Only open units can be reserved. */
    private void enter(Reservation order, State wanted, List<Share> before) throws SQLException {
        State state = wanted;
        if (order.revision() > 0) {
            Total units = orderUnits.total(order.id());
            if (units.open() == 0) {
                state = units.removed() > 0 ? State.SHIPPED : State.RELEASED;
            }
        }
        Sql.update(transaction, "update reservations set state = ? where order_id = ?", state, order.id());
        articles.replace(before, shares(order));
    }

    /** Reads what the articles count for the order. Without a shipment or a return, all its units have its state. */
    private List<Share> shares(Reservation order) throws SQLException {
        String sql = """
                select sku,
                    case when state in ('RESERVED', 'HELD') then coalesce(open, quantity) else 0 end as reserved,
                    coalesce(removed, case when state = 'SHIPPED' then quantity else 0 end) as removed
                from reservations join reservation_items using (order_id) left join order_units using (order_id, sku)
                where order_id = ? order by sku""";
        Sql.Reader<Share> share = row -> new Share(row.text("sku"), row.number("reserved"), row.number("removed"));
        return Sql.select(transaction, sql, share, order.id());
    }

    private static Reservation read(Row row) throws SQLException {
        String code = row.text("refusal");
        return new Reservation(
                row.id("order_id"),
                row.constant(State.class, "state"),
                row.flag("answered"),
                code == null ? null : new Refusal(code, row.text("refused_sku")),
                (int) row.number("revision"));
    }
}
