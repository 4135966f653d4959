package dev.warren.orders.storage;

import dev.warren.edge.paging.Page;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.Order;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.joda.money.Money;

/** The orders as people read them, newest first. Every method blocks on the database; thread-safe. */
@Singleton
public final class Orders {

    private static final String OPEN =
            "select count(*) from (select from orders where deadline is not null limit ?) as open";

    /** The offset keeps the other conditions from choosing the index. */
    private static final String AMONG =
            "id = any(array(select id from (select * from orders where %s offset 0) as candidates where %s))";

    private static final String EXISTING_TOTALS = """
            select minor, code from unnest(?::bigint[], ?::bpchar[]) as wanted (minor, code)
            where (minor, code) = (
                select total_minor, currency from orders where (total_minor, currency) >= (minor, code)
                order by total_minor, currency limit 1)""";

    /** An order can be a thousand times as large as a usual one, and a page needs several times its size in the heap. */
    private static final int PAGE_BYTES = 1_000_000;

    private static final String PAGE = """
            select %s, next_id is not null as has_next from (
                select *, sum(bytes) over newer - bytes as bytes_before, lead(id) over newer as next_id from (
                    select *, %s as bytes from orders where %s order by id desc limit %s) as newest
                window newer as (order by id desc)) as sized
            where bytes_before < %s order by id desc limit %s""";

    /** Where the first page begins. */
    public static final UUID ABOVE_ALL = new UUID(-1, -1);

    private final DataSource database;

    Orders(DataSource database) {
        this.database = database;
    }

    /** @param owner whose it must be; empty for anybody's */
    public Optional<Order> find(OrderId id, Optional<UUID> owner) throws SQLException {
        // In the query, the owner could lead the planner to the index of all that customer's orders.
        return OrderRows.TABLE.select(database, "id = ?", id.value()).stream()
                .filter(it -> owner.map(it.purchase().userId().value()::equals).orElse(true))
                .findFirst();
    }

    /** The order that a user has placed under an idempotency key. */
    public Optional<Order> placedUnder(UserId user, String key) throws SQLException {
        return OrderRows.TABLE.select(database, "user_id = ? and idempotency_key = ?", user.value(), key).stream()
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

    /**
     * Returns the newest orders. The page ends before the limit once it has 1 MB of stored data.
     *
     * @param below the last id of the page before, if any
     */
    public Page<Order> page(OrderFilter filter, Optional<UUID> below, int limit) throws SQLException {
        Condition newest = newest(filter.between(null, below.orElse(null)), limit + 1);
        List<Listed> rows = Sql.select(
                database,
                PAGE.formatted(OrderRows.TABLE.names(), OrderRows.BYTES, newest.sql(), limit + 1, PAGE_BYTES, limit),
                row -> new Listed(OrderRows.read(row), row.flag("has_next")),
                newest.values().toArray());
        List<Order> orders = rows.stream().map(Listed::order).toList();
        return !rows.isEmpty() && rows.getLast().hasNext()
                ? Page.withMore(orders, it -> it.id().value())
                : Page.all(orders);
    }

    private record Listed(Order order, boolean hasNext) {}

    /** Like {@link #page}, but returns only the ids, and never ends early. */
    public List<UUID> newestIds(OrderFilter filter, Optional<UUID> below, int limit) throws SQLException {
        Condition newest = newest(filter.between(null, below.orElse(null)), limit);
        return Sql.select(
                database,
                "select id from orders where %s order by id desc limit %s".formatted(newest.sql(), limit),
                row -> row.id("id"),
                newest.values().toArray());
    }

    /** Chooses the index that serves the filter. */
    private Condition newest(OrderFilter filter, int limit) throws SQLException {
        if (filter.candidates != null) {
            Condition all = filter.condition();
            return new Condition(
                    AMONG.formatted(filter.candidates.sql(), all.sql()),
                    filter.candidates.and(all).values());
        }
        IndexRanges ranges = IndexRanges.WHOLE;
        Condition rest = filter.rest;
        if (filter.reference != null) {
            ranges = filter.users == null
                    ? ranges.by("reference", "text", List.of(filter.reference))
                    : ranges.by(
                            "(user_id::text || reference)",
                            "text",
                            filter.users.stream()
                                    .map(it -> it + filter.reference)
                                    .toList());
            rest = rest.and(Condition.of("reference is not null"));
        } else if (filter.users != null) {
            ranges = ranges.by("user_id", "uuid", filter.users);
        }
        if (filter.totals != null && ranges.columns().isEmpty()) {
            ranges =
                    ranges.by(List.of("total_minor", "currency"), List.of("bigint", "bpchar"), existing(filter.totals));
        } else if (filter.totals != null) {
            rest = rest.and(OrderFilter.hasTotal(filter.totals));
        }
        if (ranges.columns().isEmpty() && filter.states.equals(OrderFilter.ALL.states)) {
            return rest.and(Condition.of("id >= ? and id < ?", filter.first, filter.end));
        }
        List<Integer> states =
                filter.states.stream().map(OrderFilter.State::number).toList();
        return ranges.by(OrderFilter.STATE, "int4", states).newest(filter, rest, limit);
    }

    /** An amount without a currency means a total in each of some hundred currencies, of which a shop uses few. */
    private List<List<Object>> existing(List<Money> totals) throws SQLException {
        return Sql.select(
                database,
                EXISTING_TOTALS,
                row -> List.of(row.number("minor"), row.text("code")),
                Sql.array("bigint", totals, Money::getAmountMinorLong),
                Sql.array("text", totals, it -> it.getCurrencyUnit().getCode()));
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

    /** How many are neither confirmed nor cancelled, counted up to {@code limit}. */
    public int open(int limit) throws SQLException {
        return (int) Sql.select(database, OPEN, row -> row.number("count"), limit)
                .getFirst()
                .longValue();
    }
}
