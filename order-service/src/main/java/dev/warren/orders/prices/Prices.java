package dev.warren.orders.prices;

import com.fasterxml.uuid.NoArgGenerator;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The stored list. Every method blocks on the database; thread-safe. */
@Singleton
public final class Prices {
    private static final Table<Stored> TABLE = new Table<>(
            "prices",
            row -> new Stored(
                    row.id("id"),
                    new Price(
                            row.text("sku"),
                            Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("amount_minor")),
                            row.time("valid_from"),
                            row.time("valid_until"))),
            Table.fixed("id", "uuid", Stored::id),
            Table.fixed("sku", "text", it -> it.price().sku()),
            Table.fixed(
                    "currency",
                    "text",
                    it -> it.price().price().getCurrencyUnit().getCode()),
            Table.fixed("amount_minor", "bigint", it -> it.price().price().getAmountMinorLong()),
            Table.fixed("valid_from", "timestamptz", it -> it.price().from()),
            Table.fixed("valid_until", "timestamptz", it -> it.price().until()));

    private record Stored(UUID id, Price price) {}

    private final DataSource database;
    private final NoArgGenerator ids;
    private final Clock clock;

    Prices(DataSource database, NoArgGenerator ids, Clock clock) {
        this.database = database;
        this.ids = ids;
        this.clock = clock;
    }

    public boolean exist() throws SQLException {
        return !TABLE.select(database, "true limit 1").isEmpty();
    }

    /** What these cost now, in every currency. */
    public List<Price> current(List<String> skus) throws SQLException {
        return TABLE
                .select(
                        database,
                        "sku = any(?) and tstzrange(valid_from, valid_until) @> ?::timestamptz",
                        Sql.array("text", skus, it -> it),
                        clock.instant())
                .stream()
                .map(Stored::price)
                .toList();
    }

    /** @param sku null for all */
    public Page<Price> page(@Nullable String sku, PageRequest page) throws SQLException {
        UUID after = page.after().orElse(new UUID(0, 0));
        var rows = sku == null
                ? TABLE.select(database, "id > ? order by id limit ?", after, page.limit() + 1)
                : TABLE.select(database, "sku = ? and id > ? order by id limit ?", sku, after, page.limit() + 1);
        return Page.of(rows, page, Stored::id).map(Stored::price);
    }

    /** All prices of these articles give way to the new ones, at once. */
    public void replace(List<String> skus, List<Price> prices) throws SQLException {
        Sql.transact(database, transaction -> {
            Sql.update(transaction, "lock table prices in share row exclusive mode");
            Sql.update(transaction, "delete from prices where sku = any(?)", Sql.array("text", skus, it -> it));
            TABLE.save(
                    transaction,
                    prices.stream()
                            .map(it -> new Change<>(null, new Stored(ids.generate(), it)))
                            .toList());
            return true;
        });
    }
}
