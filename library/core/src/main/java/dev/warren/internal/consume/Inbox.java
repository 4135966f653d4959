package dev.warren.internal.consume;

import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.jdbc.InboxInsert;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * The idempotent receiver: a message id is in the table exactly when the message's effect is committed.
 *
 * <p>Stateless; the caller owns the transaction.
 */
public class Inbox {

    /** Records ids as handled and returns those that were not there before. */
    public Set<UUID> insert(Connection transaction, Collection<UUID> ids, Instant now) throws SQLException {
        return deferInsert(transaction, ids, now).get();
    }

    /** Like {@link #insert}, but the statement may be sent together with the next one. */
    public Sql.Deferred<Set<UUID>> deferInsert(Connection transaction, Collection<UUID> ids, Instant now)
            throws SQLException {
        if (ids.isEmpty()) {
            return Set::of;
        }
        Sql.Reader<UUID> id = row -> row.id("message_id");
        String lease = TransactionLease.of(transaction).column();
        var inserted = ids.size() == 1
                ? Sql.deferSelect(
                        transaction,
                        InboxInsert.ONE + lease,
                        id,
                        now,
                        ids.iterator().next())
                : Sql.deferSelect(transaction, InboxInsert.MANY + lease, id, now, Sql.ids(ids));
        return () -> new HashSet<>(inserted.get());
    }

    /** Returns whether the transaction sees all of these ids as handled. */
    public boolean containsAll(Connection transaction, Collection<UUID> ids) throws SQLException {
        String sql = "select message_id from /*warren.*/inbox where message_id = any(?)";
        return new HashSet<>(Sql.select(transaction, sql, row -> row.id("message_id"), Sql.ids(ids))).containsAll(ids);
    }

    /** Forgets ids whose messages were not handled after all, so that they are when they come again. */
    public void remove(Connection transaction, Collection<UUID> ids) throws SQLException {
        if (!ids.isEmpty()) {
            Sql.defer(transaction, "delete from /*warren.*/inbox where message_id = any(?)", Sql.ids(ids));
        }
    }
}
