package dev.warren.orders.storage;

import dev.warren.events.OrderId;
import dev.warren.messaging.Occurrence;
import dev.warren.messaging.Occurrence.Direction;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

/** The timelines of the orders: every event that one received or said, in the order of handling. Thread-safe. */
@Singleton
public final class OrderEvents {

    private static final String INSERT = """
            insert into order_events (order_id, event_id, type, said, sequence, happened_at, trace_id, handled_at)
            select order_id, event_id, type, said, sequence, happened_at, trace_id, ?
            from unnest(?::uuid[], ?::uuid[], ?::text[], ?::boolean[], ?::bigint[], ?::timestamptz[], ?::uuid[])
                with ordinality as new (order_id, event_id, type, said, sequence, happened_at, trace_id, place)
            order by place
            on conflict do nothing""";

    private static final String SELECT = """
            select position, event_id, type, said, sequence, happened_at, handled_at, trace_id
            from order_events where order_id = ? and position > ? and (? or type not like 'order-approval.%')
            order by position limit ?""";

    private final DataSource database;

    OrderEvents(DataSource database) {
        this.database = database;
    }

    /**
     * One line of a timeline.
     *
     * @param position grows from line to line; the id of a line within its timeline
     */
    public record Line(UUID position, Occurrence<OrderId> event) {}

    /** Adds lines, in one statement; those of events that are there already are left out. */
    static void add(Connection transaction, List<Occurrence<OrderId>> occurrences) throws SQLException {
        Sql.defer(
                transaction,
                INSERT,
                occurrences.getFirst().handledAt(),
                Sql.array("uuid", occurrences, it -> it.key().value()),
                Sql.array("uuid", occurrences, Occurrence::eventId),
                Sql.array("text", occurrences, Occurrence::type),
                Sql.array("boolean", occurrences, it -> it.direction() == Direction.SAID),
                Sql.array("bigint", occurrences, Occurrence::sequence),
                Sql.array("timestamptz", occurrences, Occurrence::happenedAt),
                Sql.array("uuid", occurrences, Occurrence::traceId));
    }

    /**
     * A part of an order's timeline, oldest line first; blocks on the database.
     *
     * @param after the position of the last line before it; empty for the beginning
     */
    public List<Line> of(OrderId order, Optional<UUID> after, int limit) throws SQLException {
        return of(order, after, true, limit);
    }

    /** @param withVerdicts whether to include the answers of approvers */
    public List<Line> of(OrderId order, Optional<UUID> after, boolean withVerdicts, int limit) throws SQLException {
        long position = after.map(UUID::getLeastSignificantBits).orElse(0L);
        return Sql.select(database, SELECT, row -> line(order, row), order.value(), position, withVerdicts, limit);
    }

    private static Line line(OrderId order, Row row) throws SQLException {
        var event = new Occurrence<>(
                order,
                row.flag("said") ? Direction.SAID : Direction.RECEIVED,
                row.id("event_id"),
                row.text("type"),
                row.number("sequence"),
                row.time("happened_at"),
                row.time("handled_at"),
                row.text("trace_id").replace("-", ""));
        return new Line(new UUID(0, row.number("position")), event);
    }
}
