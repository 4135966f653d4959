package dev.warren.users.storage;

import dev.warren.messaging.database.Sql;
import io.micronaut.core.annotation.Introspected;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

/** What support has written down. Here and not with the orders, as it is erased with its user. Blocks on the database; thread-safe. */
@Singleton
public final class Notes {
    /** The lock makes an erasure come before it, or find it. */
    private static final String ADD =
            "insert into notes select ?, user_id, ?, ?, ?, ? from accounts where user_id = ? and name is not null for share";

    /** Stored data can contain notes on these users' orders that are filed under another user. */
    static final String DELETE_MISFILED =
            "delete from notes n using reservations r where r.order_id = n.order_id and r.user_id = any(?)";

    private static final String ORDER = "select from reservations where order_id = ? and user_id = ?";

    private static final String PAGE =
            "select id, order_id, text, by_whom, at from notes where user_id = ? and id < ? order by id desc limit ?";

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

    /** @return false if there is no such user, or no more */
    public boolean add(UUID user, Note note) throws SQLException {
        return Sql.transact(
                        database,
                        it -> Sql.update(
                                it, ADD, note.id(), note.orderId(), note.text(), note.byWhom(), note.at(), user))
                == 1;
    }

    public List<Note> page(UUID user, Optional<UUID> below, int limit) throws SQLException {
        return Sql.select(
                database,
                PAGE,
                row -> new Note(
                        row.id("id"), row.id("order_id"), row.text("text"), row.text("by_whom"), row.time("at")),
                user,
                below.orElse(Users.ABOVE_ALL),
                limit);
    }
}
