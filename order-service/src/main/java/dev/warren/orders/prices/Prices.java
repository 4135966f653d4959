package dev.warren.orders.prices;

import com.fasterxml.uuid.NoArgGenerator;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.events.ExactRate;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
import dev.warren.orders.prices.PriceChanges.Missing;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
                            notBefore(Price.EARLIEST, row.time("valid_from")),
                            notBefore(Price.EARLIEST.plusSeconds(1), row.time("valid_until")),
                            row.text("name"),
                            rate(row.text("tax_rate")))),
            Table.fixed("id", "uuid", Stored::id),
            Table.fixed("sku", "text", it -> it.price().sku()),
            Table.fixed(
                    "currency",
                    "text",
                    it -> it.price().price().getCurrencyUnit().getCode()),
            Table.fixed("amount_minor", "bigint", it -> it.price().price().getAmountMinorLong()),
            Table.fixed("valid_from", "timestamptz", it -> it.price().from()),
            Table.fixed("valid_until", "timestamptz", it -> it.price().until()),
            Table.fixed("name", "text", it -> it.price().name()),
            Table.fixed("tax_rate", "text", it -> Objects.toString(it.price().taxRate(), null)));

    private static final String IN_EFFECT = "tstzrange(valid_from, valid_until) @> ?::timestamptz";
    private static final String IS_TAXED =
            "currency = ? and tax_rate is not null and coalesce(valid_until, 'infinity') > ?::timestamptz";

    /** Writers take turns, because each decides by the prices that it has read. Readers do not wait. */
    private static final String LOCK = "lock table prices in share row exclusive mode";

    private record Stored(UUID id, Price price) {}

    private final DataSource database;
    private final NoArgGenerator ids;
    private final Clock clock;

    Prices(DataSource database, NoArgGenerator ids, Clock clock) {
        this.database = database;
        this.ids = ids;
        this.clock = clock;
    }

    /** The table can contain times in 1899, which a {@link Price} cannot. Moving them to 1900 affects no order. */
    private static @Nullable Instant notBefore(Instant earliest, @Nullable Instant time) {
        return time != null && time.isBefore(Price.EARLIEST) ? earliest : time;
    }

    private static @Nullable ExactRate rate(@Nullable String text) {
        return text == null ? null : ExactRate.parse(text);
    }

    public boolean exist() throws SQLException {
        return !TABLE.select(database, "true limit 1").isEmpty();
    }

    /** What these cost now, in every currency. */
    public List<Price> current(List<String> skus) throws SQLException {
        return TABLE
                .select(database, "sku = any(?) and " + IN_EFFECT, Sql.array("text", skus, it -> it), clock.instant())
                .stream()
                .map(Stored::price)
                .toList();
    }

    /**
     * @param sku null for all
     * @param currentOnly whether to omit past and future prices
     */
    public Page<Price> page(@Nullable String sku, boolean currentOnly, PageRequest page) throws SQLException {
        String condition = "id > ?";
        var values = new ArrayList<Object>(List.of(page.after().orElse(new UUID(0, 0))));
        if (sku != null) {
            condition += " and sku = ?";
            values.add(sku);
        }
        if (currentOnly) {
            condition += " and " + IN_EFFECT;
            values.add(clock.instant());
        }
        values.add(page.limit() + 1);
        var rows = TABLE.select(database, condition + " order by id limit ?", values.toArray());
        return Page.of(rows, page, Stored::id).map(Stored::price);
    }

    /**
     * Gives articles their new prices in one transaction, as {@link PriceChanges} decides.
     *
     * @throws PricesRefusedException if a price or a tax would be lost unasked; nothing is changed
     */
    public void set(List<Price> prices, Missing missing) throws SQLException {
        Sql.transact(database, transaction -> {
            Sql.update(transaction, LOCK);
            Instant now = clock.instant();
            List<Price> stored =
                    TABLE.select(transaction, "sku = any(?)", Sql.array("text", prices, Price::sku)).stream()
                            .map(Stored::price)
                            .toList();
            var changes = PriceChanges.of(stored, taxed(transaction, prices, now), prices, missing, now);
            Sql.update(
                    transaction,
                    "delete from prices where sku = any(?)",
                    Sql.array("text", changes, PriceChanges.Change::sku));
            TABLE.save(
                    transaction,
                    changes.stream()
                            .flatMap(it -> it.after().stream())
                            .map(it -> new Change<>(null, new Stored(ids.generate(), it)))
                            .toList());
            return true;
        });
    }

    /** Removes all prices of an article. */
    public void remove(String sku) throws SQLException {
        Sql.transact(database, transaction -> {
            Sql.update(transaction, LOCK);
            return Sql.update(transaction, "delete from prices where sku = ?", sku);
        });
    }

    /** Returns those currencies of the new prices without a rate in which a stored price is taxed. */
    private static Set<CurrencyUnit> taxed(Connection transaction, List<Price> prices, Instant now)
            throws SQLException {
        List<CurrencyUnit> currencies = prices.stream()
                .filter(it -> it.taxRate() == null)
                .map(Price::currency)
                .distinct()
                .toList();
        var taxed = new HashSet<CurrencyUnit>();
        for (CurrencyUnit currency : currencies) {
            if (!TABLE.select(transaction, IS_TAXED + " limit 1", currency.getCode(), now)
                    .isEmpty()) {
                taxed.add(currency);
            }
        }
        return taxed;
    }
}
