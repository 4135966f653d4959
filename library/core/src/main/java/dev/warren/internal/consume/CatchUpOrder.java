package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.Predecessors.Predecessor;
import dev.warren.internal.events.Machine;
import dev.warren.internal.journal.CatchUp;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of the events that a new service reads from the journal. During the catch-up, an event waits for any
 * predecessor. Afterwards, it waits only for one that the journal had or that is newer. Thread-safe.
 */
public class CatchUpOrder implements CatchUp.Handler {

    private static final String BEGIN =
            "insert into /*warren.*/ordered_types select unnest(?::text[]), 'epoch' on conflict do nothing";

    private static final String END =
            "update /*warren.*/ordered_types set since = ? where type = ? and since = 'epoch'";

    /** @param getsPastEvents false for a saga, which ignores them */
    public record OrderedHandler(Resequencer resequencer, String type, boolean getsPastEvents) {

        private String row() {
            return resequencer.orderedType(type);
        }
    }

    private final CatchUp.Handler next;
    private final List<OrderedHandler> handlers;
    private final Clock clock;
    private final Map<String, Instant> oldestByType = new ConcurrentHashMap<>();

    /** The service's queues were bound before this time. */
    private final AtomicReference<@Nullable Instant> firstEntryAt = new AtomicReference<>();

    public CatchUpOrder(CatchUp.Handler next, List<OrderedHandler> handlers, Machine machine) {
        this.next = next;
        this.handlers = handlers;
        this.clock = machine.clock();
    }

    /** Call it before the first delivery, if the instance will catch up. */
    protected void beginOrder(Connection transaction) throws SQLException {
        Sql.update(transaction, BEGIN, Sql.array("text", handlers, OrderedHandler::row));
    }

    @Override
    public void receive(Delivery delivery) {
        firstEntryAt.compareAndSet(null, clock.instant());
        String id = String.valueOf(delivery.properties().getMessageId());
        if (Predecessors.areNamed(delivery.properties()) && Predecessors.isId(id)) {
            var event = new Predecessor(delivery.envelope().getRoutingKey(), UUID.fromString(id));
            oldestByType.merge(event.type(), event.publishedAt(), CatchUpOrder::earlier);
        }
        next.receive(delivery);
    }

    @Override
    public void skip(Delivery delivery, Runnable acknowledged) {
        firstEntryAt.compareAndSet(null, clock.instant());
        next.skip(delivery, acknowledged);
    }

    @Override
    public void caughtUp(Connection transaction) throws SQLException {
        Instant bound = Objects.requireNonNullElseGet(firstEntryAt.get(), clock::instant)
                .truncatedTo(ChronoUnit.MILLIS);
        for (OrderedHandler handler : handlers) {
            Instant oldest = handler.getsPastEvents() ? oldestByType.getOrDefault(handler.type(), bound) : bound;
            Sql.update(transaction, END, earlier(oldest, bound), handler.row());
        }
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
