package dev.warren.internal.handlers;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.connections.TableMarkers;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.connections.TransactionState;
import dev.warren.internal.consume.Inbox;
import dev.warren.internal.jdbc.InboxInsert;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.postgresql.PGConnection;

/**
 * The inbox rows that a handler's transaction has inserted.
 *
 * <p>A handler can roll back the connection it was given, and the next statement then starts another transaction,
 * without those rows. To notice that without a round trip, the claim adds the handler's name to {@code
 * application_name} for the length of the transaction: PostgreSQL notifies the driver when the setting reverts. The name
 * also shows in {@code pg_stat_activity}.
 *
 * @param ids those that were not in the inbox before
 * @param transactionId PostgreSQL's; empty if nothing was inserted
 * @param session the value of {@code application_name} outside the transaction
 * @param marker the value of {@code application_name} while the transaction lasts
 */
record InboxClaim(Set<UUID> ids, String transactionId, String session, String marker, TransactionLease lease) {

    private static final String SETTING = "application_name";
    /** PostgreSQL truncates the setting to 63 bytes. */
    private static final int LONGEST_PART = 30;

    /** Added to what the insert returns. */
    private static final String MARK = ", xmin::text as transaction, set_config('application_name', ?, true)";

    static InboxClaim insert(Connection transaction, List<Task> tasks, Instant now) throws SQLException {
        String session = applicationName(transaction);
        String marker = marker(session, tasks.getFirst());
        var lease = TransactionLease.of(transaction);
        boolean one = tasks.size() == 1;
        var rows = Sql.select(
                transaction,
                (one ? InboxInsert.ONE : InboxInsert.MANY) + MARK + lease.column(),
                row -> Map.entry(row.id("message_id"), row.text("transaction")),
                now,
                one ? tasks.getFirst().inboxId() : Sql.array("uuid", tasks, Task::inboxId),
                marker);
        var ids = rows.stream().map(Map.Entry::getKey).collect(Collectors.toSet());
        return new InboxClaim(ids, rows.isEmpty() ? "" : rows.getFirst().getValue(), session, marker, lease);
    }

    /** Commits, begins the next transaction and inserts a row in it, all in one round trip. */
    static InboxClaim afterCommit(Connection connection, Task task, String session, Instant now) throws SQLException {
        String marker = marker(session, task);
        var lease = TransactionLease.of(connection);
        String sql = "commit; begin; " + InboxInsert.ONE + MARK + lease.column();
        try (var statements = TableMarkers.prepare(connection, sql)) {
            statements.setObject(1, now.atOffset(ZoneOffset.UTC));
            statements.setObject(2, task.inboxId());
            statements.setString(3, marker);
            statements.execute();
            statements.getMoreResults();
            statements.getMoreResults();
            try (var row = statements.getResultSet()) {
                return row.next()
                        ? new InboxClaim(Set.of(task.inboxId()), row.getString("transaction"), session, marker, lease)
                        : new InboxClaim(Set.of(), "", session, marker, lease);
            }
        }
    }

    private static String marker(String session, Task task) {
        return start(session) + " / " + start(task.handler().name());
    }

    private static String start(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_PART));
    }

    static String applicationName(Connection connection) throws SQLException {
        return connection.isWrapperFor(PGConnection.class)
                ? Objects.requireNonNullElse(
                        connection.unwrap(PGConnection.class).getParameterStatus(SETTING), "")
                : "";
    }

    /** To be called after a handler. Throws if a commit would not include the claimed rows. */
    void requireIntact(Connection transaction) throws SQLException {
        TransactionState.requireNotAborted(transaction);
        BorrowedConnection.restoreSchema(transaction);
        if (!marker.equals(applicationName(transaction)) && !new Inbox().containsAll(transaction, ids)) {
            throw new IllegalStateException("A handler rolled back the transaction of its event."
                    + " Throw an exception instead, or roll back to a savepoint");
        }
    }

    /** Deletes the rows if a handler committed them and then failed; its redrive would be skipped as a duplicate. */
    int revoke(Connection transaction) throws SQLException {
        String delete = "delete from /*warren.*/inbox where message_id = any(?) and xmin::text = ?";
        return Sql.update(transaction, delete, Sql.ids(ids), transactionId);
    }
}
