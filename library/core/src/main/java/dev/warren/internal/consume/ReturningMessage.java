package dev.warren.internal.consume;

import dev.warren.internal.events.EventIds;
import dev.warren.messaging.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message of a saga that has left its queue without being applied, because it is retried, postponed or held. The
 * deadlines in its scope wait until it is in the inbox, or until it is no longer held and its queue is handled up to the
 * time of its return.
 *
 * @param scope that of an instance's key, or the saga's handler name if the instance is unknown
 * @param publishedAt null if it is unknown; earlier deadlines do not wait
 */
public record ReturningMessage(
        UUID inboxId, String scope, @Nullable Instant publishedAt) {

    private static final String STORE = """
            insert into /*warren.*/warren_returning_messages values (?, ?, ?, ?)
            on conflict (inbox_id) do update set published_at = excluded.published_at, returns_at = excluded.returns_at""";

    /** Returns the end of a query for the messages that still wait. Both arguments are SQL expressions. */
    public static String inScope(String scope, String handledUntil) {
        return """
                from /*warren.*/warren_returning_messages as waiting
                where scope = (select sha256(convert_to(%s, 'UTF8')))
                  and (returns_at > %s or (select true from /*warren.*/held_events where message_id = waiting.inbox_id::text))
                  and (select true from /*warren.*/inbox where message_id = waiting.inbox_id) is null
                """.formatted(scope, handledUntil);
    }

    public void store(Connection transaction, Instant now, Instant returnsAt) throws SQLException {
        // A publisher can state any time, including one that the database refuses.
        Instant published = publishedAt == null || publishedAt.isBefore(Instant.EPOCH)
                ? Instant.EPOCH
                : publishedAt.isAfter(now) ? now : publishedAt;
        byte[] hash = EventIds.sha256().digest(scope.getBytes(StandardCharsets.UTF_8));
        Sql.defer(transaction, STORE, inboxId, hash, published, returnsAt);
    }
}
