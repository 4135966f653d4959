package dev.warren.messaging.recovery;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.inbox.Recipient;
import java.sql.SQLException;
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

    private final RecoveryContext context;
    private final List<Recipient> handlers;
    private final Instant noticedAt;
    private final LinkedHashSet<UUID> missing = new LinkedHashSet<>();
    private final Map<UUID, Instant> handledAt = new HashMap<>();

    /** @param noticedAt inbox rows from this time on were written after the restore */
    UndoneWork(RecoveryContext context, Subscriptions stored, Instant noticedAt) {
        this.context = context;
        this.noticedAt = noticedAt;
        handlers = stored.rows().stream()
                .map(Subscriptions.Stored::handler)
                .distinct()
                .map(it -> new Recipient(context.service(), it.isEmpty() ? null : it))
                .toList();
    }

    /** Call it for each batch, before {@link #isUndone}. */
    void readCauses(List<Candidate> events) throws SQLException {
        handledAt.clear();
        var ids = events.stream().flatMap(this::inboxIdsOfCause).toList();
        if (!ids.isEmpty()) {
            Sql.select(
                            context.database(),
                            "select message_id, handled_at from /*warren.*/inbox where message_id = any(?)",
                            row -> Map.entry(row.id("message_id"), row.time("handled_at")),
                            Sql.ids(ids))
                    .forEach(it -> handledAt.put(it.getKey(), it.getValue()));
        }
    }

    /**
     * Call it for each missing event, in the journal's order. An event does not name the handler that published it, so
     * it counts as undone only if the restored database has its cause for no handler.
     */
    boolean isUndone(Candidate event, Instant time) {
        missing.add(event.id());
        if (missing.size() > REMEMBERED) {
            missing.removeFirst();
        }
        var handled = inboxIdsOfCause(event).flatMap(it -> Stream.ofNullable(handledAt.get(it))).toList();
        boolean isRepeated =
                !handled.isEmpty() || event.cause().filter(missing::contains).isPresent();
        return isRepeated
                && time.isBefore(noticedAt)
                && handled.stream().noneMatch(noticedAt::isAfter)
                && event.isPublishedBy(context.service());
    }

    private Stream<UUID> inboxIdsOfCause(Candidate event) {
        return event.cause().stream().flatMap(cause -> handlers.stream().map(it -> it.inboxId(cause)));
    }
}
