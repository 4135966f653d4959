package dev.warren.internal.events;

import dev.warren.internal.jdbc.OriginalNames;
import dev.warren.messaging.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

/**
 * Records the ordered event of an erased dead letter as handled. Without its dead letter it would count as missing, and
 * its successors would wait for it. The sweep of held events releases those that wait already.
 */
public final class ErasedEvents {

    /** Computes the inbox id as {@code Recipient} does. The handler may be one of another service in shared tables. */
    private static final String FINISH = """
            insert into /*warren.*/inbox (handled_at, message_id)
            select ?, case
                when position('/' in handler) > 0
                  or exists (select from /*warren.*/warren_services where %s = handler and is_guest)
                then encode(substring(sha256(convert_to(handler || ' ' || id, 'UTF8')), 1, 16), 'hex')
                else id end::uuid
            from (values (?::text, ?::text)) as letter (handler, id)
            where id ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'
            on conflict do nothing""".formatted(OriginalNames.SQL);

    private ErasedEvents() {}

    /** @param properties in AMQP's encoding */
    public static boolean isOrdered(byte[] properties) {
        return new String(properties, StandardCharsets.ISO_8859_1).contains("cloudEvents:predecessors");
    }

    /** @param handler as the dead letter names it */
    public static void finish(Connection transaction, String handler, String messageId, Instant now)
            throws SQLException {
        Sql.update(transaction, FINISH, now, handler, messageId);
    }
}
