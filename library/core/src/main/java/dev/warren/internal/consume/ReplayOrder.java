package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.consume.Predecessors.Predecessor;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;

/** Finds the ordered events of the journal that a handler can no longer get in their order. Not thread-safe. */
public final class ReplayOrder {

    private static final int BATCH = 2_000;
    private static final UUID NONE = new UUID(0, 0);
    private static final String HANDLED = """
            select id from unnest(?::uuid[]) as id where (select true from /*warren.*/inbox where message_id = id)""";

    private record Entry(UUID scope, UUID id, UUID inboxId) {}

    private final Participant service;
    private final DataSource database;
    private final Instant now;
    private final Map<String, Instant> types;
    private final Map<Recipient, Map<String, Instant>> typesByHandler = new HashMap<>();
    private final List<Entry> unchecked = new ArrayList<>();

    /** For each handler and subject with an unhandled event, the latest handled one that follows it in the journal. */
    private final Map<UUID, UUID> latestHandled = new HashMap<>();

    public ReplayOrder(Participant service, DataSource database, Instant now) throws SQLException {
        this.service = service;
        this.database = database;
        this.now = now;
        types = Sql.transact(database, Resequencer::types);
    }

    /** Call it for all entries in the order of the journal, before {@link #isTooLate}. */
    public void read(Recipient handler, UUID id, BasicProperties event) throws SQLException {
        if (isOrdered(handler, event)) {
            unchecked.add(new Entry(new WaitingEvents(handler).scope(event), id, handler.inboxId(id)));
        }
        if (unchecked.size() >= BATCH) {
            check();
        }
    }

    /** Returns whether a later event of the subject is handled already, or would not wait for this one. */
    public boolean isTooLate(Recipient handler, UUID id, BasicProperties event) throws SQLException {
        if (!isOrdered(handler, event)) {
            return false;
        }
        check();
        UUID latest = latestHandled.getOrDefault(new WaitingEvents(handler).scope(event), NONE);
        // Ids are only roughly in commit order.
        return (latest.compareTo(id) > 0 && !Predecessors.ids(event).contains(latest))
                || !Resequencer.mayStillArrive(new Predecessor(event.getType(), id), event, typesOf(handler), now);
    }

    private boolean isOrdered(Recipient handler, BasicProperties event) {
        return Predecessors.areNamed(event) && typesOf(handler).containsKey(event.getType());
    }

    private Map<String, Instant> typesOf(Recipient handler) {
        return typesByHandler.computeIfAbsent(handler, it -> new Resequencer(service, it.name()).orderedTypes(types));
    }

    private void check() throws SQLException {
        if (unchecked.isEmpty()) {
            return;
        }
        var ids = Sql.array("uuid", unchecked, Entry::inboxId);
        var handled = new HashSet<>(Sql.select(database, HANDLED, row -> row.id("id"), ids));
        for (Entry it : unchecked) {
            if (handled.contains(it.inboxId())) {
                latestHandled.computeIfPresent(it.scope(), (scope, id) -> id.compareTo(it.id()) > 0 ? id : it.id());
            } else {
                latestHandled.putIfAbsent(it.scope(), NONE);
            }
        }
        unchecked.clear();
    }
}
