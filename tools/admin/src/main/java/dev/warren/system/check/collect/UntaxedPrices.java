package dev.warren.system.check.collect;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the current and future prices that have no tax rate, although others in their currency have one. They are no
 * violation, because a shop that starts to state rates has such prices until it has stated all.
 */
public final class UntaxedPrices {
    private static final int MAX_LISTED = 100;

    private static final String QUERY = """
            with valid as (select * from prices where coalesce(valid_until, 'infinity') > now())
            select sku, currency, count(*) over () from valid
            where tax_rate is null and currency in (select currency from valid where tax_rate is not null)
            group by sku, currency order by sku, currency limit\s""" + MAX_LISTED;

    /** @param total the number of rows without the limit */
    record Untaxed(String sku, String currency, long total) {}

    private UntaxedPrices() {}

    /** Returns a line for each article and currency, and the remedy. Returns nothing if there is no such price. */
    public static List<String> report(LiveSystem system) {
        List<Untaxed> found = system.rows("order-service", Untaxed.class, QUERY);
        var lines = new ArrayList<String>();
        found.forEach(it -> lines.add("Sold without a tax rate: %s in %s".formatted(it.sku(), it.currency())));
        if (!found.isEmpty()) {
            lines.add(("Prices without a tax rate, although others in their currency have one: %s. Run prices export,"
                            + " fill in the column tax_rate, with 0%% for an exemption, and import the file.")
                    .formatted(found.getFirst().total()));
        }
        return lines;
    }
}
