package dev.warren.orders.storage;

import dev.warren.edge.paging.Days;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderStatus;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The orders as people read them, newest first. Every method blocks on the database; thread-safe. */
@Singleton
public final class Orders {

    private static final String OPEN =
            "select count(*) from (select from orders where deadline is not null limit ?) as open";

    /** Where the first page begins. */
    public static final UUID ABOVE_ALL = new UUID(-1, -1);

    private final DataSource database;

    Orders(DataSource database) {
        this.database = database;
    }

    /** @param owner whose it must be; empty for anybody's */
    public Optional<Order> find(OrderId id, Optional<UUID> owner) throws SQLException {
        return query(owner, "id = ?", List.of(id.value())).stream().findFirst();
    }

    /**
     * Which orders are asked for.
     *
     * @param owner whose all of them must be, whoever is asked for; empty for anybody's
     * @param user whose orders; empty for everybody's
     */
    public record Which(Optional<UUID> owner, Optional<UserId> user, Optional<OrderStatus> status) {
        public Condition condition() {
            return Stream.of(
                            owner.map(it -> Condition.of("user_id = ?", it)),
                            user.map(it -> Condition.of("user_id = ?", it.value())),
                            // No parameter: one plan for all statuses would read every order in search of a rare one.
                            status.map(it -> Condition.of("status = '%s'".formatted(it.name()))))
                    .flatMap(Optional::stream)
                    .reduce(Condition.ANY, Condition::and);
        }
    }

    /** What the orders must be, in SQL. */
    public record Condition(String sql, List<?> values) {
        public static final Condition ANY = of("true");

        public static Condition of(String sql, Object... values) {
            return new Condition(sql, List.of(values));
        }

        /** An order's id begins with the time at which it was placed. */
        public static Condition placedOn(Days days) {
            Condition since = days.first() == null ? ANY : of("id >= ?", days.first());
            return days.end() == null ? since : since.and(of("id < ?", days.end()));
        }

        public Condition and(Condition other) {
            return new Condition(
                    "(%s) and (%s)".formatted(sql, other.sql),
                    Stream.concat(values.stream(), other.values.stream()).toList());
        }
    }

    /** The order that a user has placed under an idempotency key. */
    public Optional<Order> placedUnder(UserId user, String key) throws SQLException {
        return query(Optional.of(user.value()), "idempotency_key = ?", List.of(key)).stream()
                .findFirst();
    }

    /** The ids of so many, in no order. */
    public List<UUID> ids(Condition which, int limit) throws SQLException {
        // Materialized, or the planner hopes to come across so many soon and reads the whole table.
        return Sql.select(
                database,
                "with found as materialized (select id from orders where %s) select id from found limit %s"
                        .formatted(which.sql(), limit),
                row -> row.id("id"),
                which.values().toArray());
    }

    public List<Order> page(Which which, Optional<UUID> below, int limit) throws SQLException {
        return page(which.condition(), below, limit);
    }

    /** @param below the last id of the page before, if any */
    public List<Order> page(Condition which, Optional<UUID> below, int limit) throws SQLException {
        var all = which.and(Condition.of("id < ?", below.orElse(ABOVE_ALL)));
        return OrderRows.TABLE.select(
                database,
                all.sql() + " order by id desc limit " + limit,
                all.values().toArray());
    }

    /** Like {@link #page(Condition, Optional, int)}, but reads each status through its own index. */
    public List<Order> pageOfEachStatus(Condition which, Optional<UUID> below, int limit) throws SQLException {
        var all = which.and(Condition.of("id < ?", below.orElse(ABOVE_ALL)));
        var newest = new StringJoiner(" union all ", "id = any(array(", "))");
        var values = new ArrayList<Object>();
        for (OrderStatus status : OrderStatus.values()) {
            newest.add("(select id from orders where status = '%s' and %s order by id desc limit %s)"
                    .formatted(status.name(), all.sql(), limit));
            values.addAll(all.values());
        }
        return page(new Condition(newest.toString(), values), below, limit);
    }

    /** Like {@link #page(Condition, Optional, int)}, for the orders that have exactly this reference. */
    public List<Order> pageOfReference(String reference, Condition which, Optional<UUID> below, int limit)
            throws SQLException {
        // With "reference = ?", the planner would walk the primary key in search of a frequent reference.
        var all = which.and(Condition.of(
                "reference >= ? and (reference, id) < (?, ?)", reference, reference, below.orElse(ABOVE_ALL)));
        return OrderRows.TABLE.select(
                database,
                all.sql() + " order by reference desc, id desc limit " + limit,
                all.values().toArray());
    }

    /**
     * Returns those of the orders that have published a further event, or that wait for their customer or bank.
     *
     * @param sequences the last known sequence of each order, by its id
     */
    public List<Order> advanced(Map<UUID, Long> sequences) throws SQLException {
        var known = List.copyOf(sequences.entrySet());
        Sql.Values ids = Sql.array("uuid", known, Map.Entry::getKey);
        return OrderRows.TABLE.select(
                database,
                "id = any(?) and (delayed_by is not null"
                        + " or (id, sequence) not in (select * from unnest(?::uuid[], ?::bigint[])))",
                ids,
                ids,
                Sql.array("bigint", known, Map.Entry::getValue));
    }

    /** Returns the ids of the user's orders that are in progress, or cancelled and not settled. */
    public List<UUID> unsettled(UserId user, int limit) throws SQLException {
        return ids(
                Condition.of("user_id = ? and (deadline is not null or outstanding <> 'NOTHING')", user.value()),
                limit);
    }

    /** How many are neither confirmed nor cancelled, counted up to {@code limit}. */
    public int open(int limit) throws SQLException {
        return (int) Sql.select(database, OPEN, row -> row.number("count"), limit)
                .getFirst()
                .longValue();
    }

    private List<Order> query(Optional<UUID> owner, String conditions, List<Object> parameters) throws SQLException {
        var all = new ArrayList<>(parameters);
        owner.ifPresent(all::addFirst);
        return OrderRows.TABLE.select(
                database, (owner.isPresent() ? "user_id = ? and " : "") + conditions, all.toArray());
    }
}
