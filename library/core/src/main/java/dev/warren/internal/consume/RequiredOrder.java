package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.Predecessors.Predecessor;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the events that a handler needs in order, but that their publisher has not ordered. Thread-safe. */
public final class RequiredOrder {

    private static final String SINCE = "select type, required_since from /*warren.*/ordered_types where type = any(?)";

    private final Participant service;
    private final Map<String, Instant> since = new ConcurrentHashMap<>();

    public RequiredOrder(Participant service) {
        this.service = service;
    }

    /** @param rows those of {@code ordered_types} that this instance declares */
    public void read(Connection transaction, Set<String> rows) throws SQLException {
        if (!since.keySet().containsAll(rows)) {
            Sql.select(
                            transaction,
                            SINCE,
                            row -> Map.entry(row.text("type"), row.time("required_since")),
                            Sql.array("text", rows, it -> it))
                    .forEach(it -> since.put(it.getKey(), it.getValue()));
        }
    }

    /**
     * An operator's redrive accepts the missing order. The service's own event lacks it only during the release that adds
     * it, and that release cannot reach the publisher first.
     */
    public boolean isMissing(Recipient handler, ReceivedEvent event, BasicProperties properties) {
        if (since.isEmpty() || Predecessors.areNamed(properties)) {
            return false;
        }
        Instant required = since.get(new Resequencer(service, handler.name()).orderedType(event.type()));
        Instant at = event.at();
        return required != null
                && (at == null || (at.isAfter(required) && !isScheduled(event, at, properties)))
                && !service.name().equals(properties.getAppId())
                && !Headers.of(properties).containsKey(FailedMessages.REDRIVEN);
    }

    /** A recurring event has a name-based id. A delayed one states when it is due, and its id when it was stored. */
    private static boolean isScheduled(ReceivedEvent event, Instant at, BasicProperties properties) {
        Instant stored = new Predecessor(event.type(), event.id()).publishedAt();
        return properties.getAppId() != null
                && (event.id().version() == 3
                        || (event.id().version() == 7 && !stored.equals(at.truncatedTo(ChronoUnit.MILLIS))));
    }
}
