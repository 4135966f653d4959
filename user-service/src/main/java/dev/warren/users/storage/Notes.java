package dev.warren.users.storage;

import dev.warren.edge.idempotency.IdempotencyKey;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.users.domain.Registration;
import io.micronaut.core.annotation.Introspected;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** What support has written down. Here and not with the orders, as it is erased with its user. Blocks on the database; thread-safe. */
@Singleton
public final class Notes {
    /** The lock makes an erasure come before it, or find it. */
    private static final String ADD = """
            insert into notes (id, user_id, order_id, text, by_whom, at, key_hash)
            select ?, user_id, ?, ?, ?, ?, ? from accounts where user_id = ? and name is not null for share
            on conflict (key_hash) where key_hash is not null do nothing""";

    private static final String BY_KEY = "select id, order_id, text, by_whom, at from notes where key_hash = ?";

    /** Stored data can contain notes on these users' orders that are filed under another user. */
    static final String DELETE_MISFILED =
            "delete from notes n using reservations r where r.order_id = n.order_id and r.user_id = any(?)";

    private static final String ORDER = "select from reservations where order_id = ? and user_id = ?";

    /**
     * With {@code user_id = ?}, the planner would walk through all notes in search of a large customer's. It
     * expects few rows in this range, and would read and sort them all if it knew that the limit is higher.
     */
    private static final String PAGE = """
            select id, order_id, text, by_whom, at from notes
            where user_id >= ? and (user_id, id) < (?, ?) order by user_id desc, id desc limit (select ?)""";

    private final DataSource database;

    Notes(DataSource database) {
        this.database = database;
    }

    /** A support note on an order. The customer cannot see it. */
    @Introspected
    public record Note(UUID id, UUID orderId, String text, String byWhom, Instant at) {}

    /** Whether this service has received an order with that id from the user. An order never changes its user. */
    public boolean isOrderOf(UUID user, UUID order) throws SQLException {
        return !Sql.select(database, ORDER, row -> true, order, user).isEmpty();
    }

    /**
     * Stores the note, unless its idempotency key was used before.
     *
     * @return this note, or the one that was stored under the key; empty if the user is unknown or erased
     */
    public Optional<Note> add(UUID user, Note note, @Nullable IdempotencyKey key) throws SQLException {
        String keyHash = key == null ? null : Registration.hash(key);
        int added = Sql.transact(
                database,
                it -> Sql.update(
                        it, ADD, note.id(), note.orderId(), note.text(), note.byWhom(), note.at(), keyHash, user));
        return added == 1
                ? Optional.of(note)
                : Sql.select(database, BY_KEY, Notes::read, keyHash).stream().findFirst();
    }

    private static Note read(Row row) throws SQLException {
        return new Note(row.id("id"), row.id("order_id"), row.text("text"), row.text("by_whom"), row.time("at"));
    }

    public List<Note> page(UUID user, Optional<UUID> below, int limit) throws SQLException {
        return Sql.select(database, PAGE, Notes::read, user, user, below.orElse(Users.ABOVE_ALL), limit);
    }
}
