package dev.warren.internal.recovery;

import dev.warren.internal.consume.Recipient;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Recognizes the events that the service has published in transactions that a restore has undone. If it consumes such an
 * event, it must not get the old one, because the repeated handler publishes a new one. Not thread-safe.
 */
final class UndoneWork {

    /** An event follows its cause by the length of a backlog. */
    private static final int REMEMBERED = 100_000;

    /** How much later than an event the inbox row of the same transaction may be dated. */
    private static final Duration TOLERANCE = Duration.ofMillis(100);

    private static final String HANDLED =
            "select message_id, handled_at from /*warren.*/inbox where message_id = any(?)";
    private static final String PARKED =
            "select message_id from /*warren.*/dead_letters where message_id = any(?) and status = 'PARKED'";

    private final RecoveryContext context;
    private final List<Recipient> handlers;
    private final LinkedHashSet<UUID> received = new LinkedHashSet<>();
    private final Map<UUID, Instant> handledAt = new HashMap<>();

    UndoneWork(RecoveryContext context, Subscriptions stored) {
        this.context = context;
        handlers = stored.rows().stream()
                .map(it -> it.subscriber(context.service()).recipient())
                .distinct()
                .toList();
    }

    /**
     * Call it for each batch, before {@link #isUndone}.
     *
     * @param absent those of the candidates that the database does not account for
     */
    void read(List<Candidate> candidates, List<Candidate> absent) throws SQLException {
        candidates.forEach(it -> received.add(it.id()));
        while (received.size() > REMEMBERED) {
            received.removeFirst();
        }
        handledAt.clear();
        var ids = absent.stream().flatMap(this::inboxIdsOfCause).toList();
        if (ids.isEmpty()) {
            return;
        }
        Sql.select(
                        context.database(),
                        HANDLED,
                        row -> Map.entry(row.id("message_id"), row.time("handled_at")),
                        Sql.ids(ids))
                .forEach(it -> handledAt.put(it.getKey(), it.getValue()));
        // A dead letter can be older than the compared part of the journal.
        var causes = absent.stream().flatMap(it -> it.cause().stream()).toList();
        received.addAll(Sql.select(
                context.database(),
                PARKED,
                row -> UUID.fromString(row.text("message_id")),
                Sql.array("text", causes, UUID::toString)));
    }

    /**
     * An event does not name the handler that published it, so it counts as undone only if no handler has its cause in
     * the restored inbox.
     *
     * @param noticedAt inbox rows from this time on count as written after the restore
     */
    boolean isUndone(Candidate event, Instant time, Instant noticedAt) {
        var handled = inboxIdsOfCause(event)
                .flatMap(it -> Stream.ofNullable(handledAt.get(it)))
                .toList();
        boolean isRepeated =
                !handled.isEmpty() || event.cause().filter(received::contains).isPresent();
        return isRepeated
                && time.isBefore(noticedAt)
                && handled.stream().noneMatch(noticedAt::isAfter)
                && event.isPublishedBy(context.service());
    }

    /**
     * An estimate for a period, which does not know when the database was restored. If the cause's inbox row is as old as
     * the event, the event's transaction is probably in the backup. The row can be another handler's, and a
     * non-transactional handler writes its row later, so the estimate can be wrong in both directions.
     *
     * @param snapshot an inbox row from before this time is in the backup too
     */
    boolean seemsUndone(Candidate event, Instant time, Instant snapshot) {
        return event.cause().isPresent()
                && event.isPublishedBy(context.service())
                && inboxIdsOfCause(event)
                        .flatMap(it -> Stream.ofNullable(handledAt.get(it)))
                        .noneMatch(it -> it.isBefore(time.plus(TOLERANCE)) || it.isBefore(snapshot));
    }

    private Stream<UUID> inboxIdsOfCause(Candidate event) {
        return event.cause().stream().flatMap(cause -> handlers.stream().map(it -> it.inboxId(cause)));
    }
}
