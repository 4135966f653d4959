package dev.warren.orders.support;

import com.fasterxml.uuid.NoArgGenerator;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.Order;
import dev.warren.orders.storage.Orders;
import io.micronaut.core.annotation.Introspected;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/** The audit log of searches. Blocks on the database; thread-safe. */
@Singleton
public final class Searches {
    private final DataSource database;
    private final NoArgGenerator ids;
    private final Clock clock;

    Searches(DataSource database, NoArgGenerator ids, Clock clock) {
        this.database = database;
        this.ids = ids;
        this.clock = clock;
    }

    /**
     * An entry in the audit log of searches.
     *
     * @param kind the type of search text: Id, PartOfId, Day, Amount, Reference (of a payment), Person or
     *     OrderReference
     * @param shown the ids of the orders that the search returned
     */
    @Introspected
    public record Searched(UUID id, Instant at, String byWhom, String kind, List<UUID> shown) {}

    void add(String byWhom, String kind, List<Order> shown) throws SQLException {
        Sql.transact(
                database,
                it -> Sql.update(
                        it,
                        "insert into searches values (?, ?, ?, ?, ?)",
                        ids.generate(),
                        clock.instant(),
                        byWhom,
                        kind,
                        Sql.array("uuid", shown, order -> order.id().value())));
    }

    public Page<Searched> page(PageRequest page) throws SQLException {
        return Page.of(
                Sql.select(
                        database,
                        "select id, at, by_whom, kind, shown from searches where id < ? order by id desc limit ?",
                        row -> new Searched(
                                row.id("id"), row.time("at"), row.text("by_whom"), row.text("kind"), List.of((UUID[])
                                        row.columns().getArray("shown").getArray())),
                        page.after().orElse(Orders.ABOVE_ALL),
                        page.limit() + 1),
                page,
                Searched::id);
    }
}
