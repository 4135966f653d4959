package dev.warren.orders.restore;

import dev.warren.events.OrderId;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.OrderInput.EarlierEvent;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The restores that the command {@code after-restore} has recorded, and what each leaves to resend. Blocks on the database. */
@Singleton
final class Restores {

    private static final String UNFINISHED = """
            select max(restored_at) as restored_at, min(republish_from) as republish_from
            from restores where resent_at is null having count(*) > 0""";

    private static final String WAITING =
            "select id from orders where (deadline is not null or outstanding <> 'NOTHING') and placed_at < ?";

    private static final String PUBLISHED = """
            select order_id, type, sequence, happened_at, handled_at, position from order_events
            where said and handled_at >= ? and (handled_at, position) > (?, ?) and handled_at < ?
            order by handled_at, position limit ?""";

    /** @param republishFrom null if no published event was lost */
    record Restore(Instant at, @Nullable Instant republishFrom) {}

    /** A place in the timelines of all orders. */
    record Cursor(Instant handledAt, long position) {}

    record Published(Cursor cursor, ResendRequest command) {}

    private final DataSource database;

    Restores(DataSource database) {
        this.database = database;
    }

    /** Returns all unfinished restores as one. */
    Optional<Restore> unfinished() throws SQLException {
        return Sql.select(database, UNFINISHED, row -> new Restore(row.time("restored_at"), row.time("republish_from")))
                .stream()
                .findFirst();
    }

    List<ResendRequest> waitingOrders(Restore restore) throws SQLException {
        return Sql.select(database, WAITING, row -> new ResendRequest(new OrderId(row.id("id"))), restore.at());
    }

    /** Returns the next events that were published before the restore, oldest first. */
    List<Published> published(Restore restore, Cursor after, int limit) throws SQLException {
        return Sql.select(
                database,
                PUBLISHED,
                row -> new Published(
                        new Cursor(row.time("handled_at"), row.number("position")),
                        new ResendRequest(
                                new OrderId(row.id("order_id")),
                                new EarlierEvent(row.text("type"), row.number("sequence"), row.time("happened_at")))),
                after.handledAt(),
                after.handledAt(),
                after.position(),
                restore.at(),
                limit);
    }

    void finish(Restore restore) throws SQLException {
        Sql.transact(
                database,
                transaction -> Sql.update(
                        transaction,
                        "update restores set resent_at = now() where resent_at is null and restored_at <= ?",
                        restore.at()));
    }
}
