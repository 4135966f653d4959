package dev.warren;

import dev.warren.internal.consume.Inbox;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.consume.WaitingEvents;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects and releases {@linkplain Event#ordered() ordered} events that are held back because an earlier event with
 * the same subject has not been handled yet. All methods block on the database. Thread-safe.
 *
 * <p>An event does not wait for a missing one that is older than the inbox's oldest row, or than the consumer's first
 * start with its type. Nor does it wait for one that was erased, left out of a recovery, or meant for a removed
 * handler.
 *
 * @since 0.1.0
 */
public final class HeldEvents {

    /**
     * An event that later events are waiting for. It is being retried, is a dead letter, or has not arrived.
     *
     * @param event the message id of the awaited event
     * @param since when the waiting event was held back
     */
    public record Awaited(UUID event, Instant since) {}

    private static final String AWAITED = """
            select waits_for::uuid as inbox_id, held_at, properties from /*warren.*/held_events as held
            where not exists (select from /*warren.*/held_events where message_id = held.waits_for) order by held_at limit ?""";

    /** A redriven dead letter would count as handled once the skip has put its id into the inbox. */
    private static final String PARK_REDRIVEN = """
            update /*warren.*/dead_letters set status = 'PARKED', version = version + 1
            where message_id = ? and handler = ? and status = 'REDRIVEN'""";

    /** An awaited event, and the handler that waits for it. */
    private record Wait(Recipient recipient, Awaited awaited) {}

    private static final Logger log = LoggerFactory.getLogger(HeldEvents.class);

    private final Participant participant;

    private final DataSource database;
    private final Consumer<List<Message>> relay;
    private final Clock clock;

    HeldEvents(Participant participant, DataSource database, Consumer<List<Message>> relay, Clock clock) {

        this.participant = participant;

        this.database = database;
        this.relay = relay;
        this.clock = clock;
    }

    /**
     * Returns up to {@code limit} events that later events are waiting for, longest wait first.
     *
     * <p>They include events that are queued, being retried or dead letters, so do not {@link #skip} them all.
     */
    public List<Awaited> awaited(int limit) throws SQLException {
        return waits(limit).stream().map(Wait::awaited).toList();
    }

    private List<Wait> waits(int limit) throws SQLException {
        return Sql.select(database, AWAITED, this::waitOf, limit).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Wait> waitOf(Row row) throws SQLException {
        var properties = WireProperties.read(row.bytes("properties"));
        if (Recipient.isOfAnotherService(participant, properties)) {
            return Optional.empty();
        }
        var recipient = Recipient.of(participant, properties);
        UUID event = Predecessors.awaited(recipient, properties, row.id("inbox_id"));
        return Optional.of(new Wait(recipient, new Awaited(event, row.time("held_at"))));
    }

    /**
     * Stops waiting for an event and releases the events that were held back for it. Use it for an event that will
     * never arrive, for example after its queue was purged. If the event does arrive later, the handlers that waited
     * for it skip it as a duplicate. They still wait for the earlier events that are held or being retried.
     *
     * @param event a message id from {@link #awaited}
     */
    public void skip(UUID event) throws SQLException {
        var waiting = waits(Integer.MAX_VALUE).stream()
                .filter(it -> it.awaited().event().equals(event))
                .map(Wait::recipient)
                .toList();
        for (var recipient : waiting.isEmpty() ? List.of(new Recipient(participant, null)) : waiting) {

            release(recipient, event);
        }
        log.warn("Ordered event {} is skipped. If it still arrives, it is not handled", event);
    }

    private void release(Recipient recipient, UUID event) throws SQLException {
        relay.accept(Sql.transact(database, transaction -> {
            if (!new Inbox()
                    .insert(transaction, List.of(recipient.inboxId(event)), clock.instant())
                    .isEmpty()) {
                Sql.update(transaction, PARK_REDRIVEN, event.toString(), recipient.label());
            }
            new WaitingEvents(recipient).bypass(transaction, event, clock.instant());
            var successors = new Resequencer(participant, recipient.name()).release(transaction, List.of(event));
            new Outbox().insert(transaction, successors, clock.instant());
            return successors;
        }));
    }
}
