package com.example.stock;

import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The units of each article. Only an unsecured shop has the sample articles. Every method needs a transaction. */
@Singleton
class Articles {

    /**
     * @param onHand the units in the warehouse, including the reserved ones
     * @param available negative if an operator has counted fewer units than are reserved
     * @param tracked false if the article can always be ordered, whatever its numbers are
     */
    record Article(String sku, long onHand, long reserved, long available, boolean tracked) {}

    /** What one order has reserved of an article, and what it has taken out of the warehouse. */
    record Share(String sku, long reserved, long removed) {

        Share negated() {
            return new Share(sku, -reserved, -removed);
        }
    }

    private final Connection transaction;
    private final boolean hasSamples;

    /** @param transaction a proxy for the connection of the current transaction */
    Articles(Connection transaction, Operators operators) {
        this.transaction = transaction;
        this.hasSamples = !operators.checksTokens();
    }

    /** Returns those that exist. No operator can change them until the transaction ends. */
    List<Article> lock(Collection<String> skus) throws SQLException {
        String sql = """
                with locked as materialized (select * from articles where sku = any(?) order by sku for update)
                select * from locked where not sample or ?""";
        return Sql.select(transaction, sql, Articles::read, Sql.array("text", skus, sku -> sku), hasSamples);
    }

    Optional<Article> find(String sku) throws SQLException {
        String sql = "select * from articles where sku = ? and (not sample or ?)";
        return Sql.select(transaction, sql, Articles::read, sku, hasSamples).stream()
                .findFirst();
    }

    List<Article> list(String after) throws SQLException {
        String sql = "select * from articles where sku > ? and (not sample or ?) order by sku limit 1000";
        return Sql.select(transaction, sql, Articles::read, after, hasSamples);
    }

    /** @param onHand null to keep the article's units */
    Article set(String sku, @Nullable Long onHand, boolean tracked) throws SQLException {
        String sql = """
                insert into articles (sku, on_hand, tracked) values (?, coalesce(?::bigint, 0), ?) on conflict (sku)
                do update set on_hand = coalesce(?::bigint, articles.on_hand), tracked = excluded.tracked, sample = false
                returning *""";
        return Sql.select(transaction, sql, Articles::read, sku, onHand, tracked, onHand)
                .getFirst();
    }

    /** Changes the counts by the difference between an order's shares before and after an event. */
    void replace(List<Share> before, List<Share> after) throws SQLException {
        if (before.equals(after)) {
            return;
        }
        List<Share> changes = Stream.concat(before.stream().map(Share::negated), after.stream())
                .toList();
        String sql = """
                update articles
                set reserved = articles.reserved + change.reserved, on_hand = greatest(0, on_hand - change.removed)
                from (select sku, sum(reserved) as reserved, sum(removed) as removed
                      from unnest(?::text[], ?::bigint[], ?::bigint[]) as share (sku, reserved, removed)
                      group by sku) as change
                where change.sku = articles.sku""";
        Sql.update(
                transaction,
                sql,
                Sql.array("text", changes, Share::sku),
                Sql.array("bigint", changes, Share::reserved),
                Sql.array("bigint", changes, Share::removed));
    }

    /** Adds the units once for each key. Returns the quantity that is recorded under the key. */
    long deliver(String sku, String key, long quantity) throws SQLException {
        String add = """
                with added as (insert into deliveries values (?, ?, ?) on conflict do nothing returning *)
                update articles set on_hand = on_hand + quantity from added where added.sku = articles.sku""";
        Sql.update(transaction, add, sku, key, quantity);
        String sql = "select quantity from deliveries where sku = ? and key = ?";
        return Sql.select(transaction, sql, row -> row.number("quantity"), sku, key)
                .getFirst();
    }

    private static Article read(Row row) throws SQLException {
        long onHand = row.number("on_hand");
        long reserved = row.number("reserved");
        return new Article(row.text("sku"), onHand, reserved, onHand - reserved, row.flag("tracked"));
    }
}
