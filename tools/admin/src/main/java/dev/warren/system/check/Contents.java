package dev.warren.system.check;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The lines and units in an event of an order. Amounts are in minor units.
 *
 * @param lines of a confirmation; otherwise empty
 * @param number of a shipment or a return; otherwise 0
 * @param units of a shipment or a return; otherwise empty
 * @param stock what the event reports to a stock service, or null
 */
public record Contents(
        List<Line> lines,
        int number,
        List<Units> units,
        boolean restock,
        long refund,
        @Nullable Stock stock) {

    static final Contents NONE = ofStock(null);

    /**
     * A line of an order.
     *
     * @param sku null unless it is goods
     * @param tax whether it adds tax to other lines
     * @param amount of all its units, after discounts
     */
    public record Line(@Nullable String sku, boolean tax, int quantity, long amount) {}

    /**
     * Some units of a line.
     *
     * @param shipped false if a return cancels them before they are shipped
     * @param amount what a return states that they were paid; 0 in a shipment
     */
    public record Units(int line, int quantity, boolean shipped, long amount) {}

    /** The units of a whole order, by SKU. */
    public record Stock(int revision, Set<Article> articles) {}

    /** @param removed the units that have left the stock */
    public record Article(String sku, int open, int removed) {}

    public static Contents ofLines(List<Line> lines) {
        return new Contents(lines, 0, List.of(), false, 0, null);
    }

    public static Contents ofStock(@Nullable Stock stock) {
        return new Contents(List.of(), 0, List.of(), false, 0, stock);
    }

    /** Returns whether the event reports that no unit remains to be shipped. */
    boolean leavesNothingOpen() {
        return stock != null && stock.articles().stream().allMatch(it -> it.open() == 0);
    }
}
