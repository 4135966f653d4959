package dev.warren.events;

import java.util.List;

/**
 * Where all units of an order are. The numbers are cumulative, so a consumer that keeps the highest revision counts
 * correctly when events are repeated or overtake each other.
 *
 * @param revision rises with each shipment, each return, the fulfillment and the cancellation
 * @param articles one for each SKU of the order
 * @since 0.1.0
 */
public record StockUnits(int revision, List<Article> articles) {

    private static final int MOST_UNITS = 1_000_000;

    public StockUnits {
        Checks.atLeast("revision", revision, 0);
        articles = Checks.list("articles", articles, 1, OrderLines.MOST_LINES);
        Checks.distinct("articles", articles.stream().map(Article::sku).toList());
    }

    /**
     * The units of one SKU, on all of its lines.
     *
     * @param open the units that are still to be shipped
     * @param removed the units that have left the stock: shipped and not restocked, or cancelled without a restock
     */
    public record Article(String sku, int open, int removed) {

        public Article {
            Checks.text("sku", sku, 64);
            Checks.between("open", open, 0, MOST_UNITS);
            Checks.between("removed", removed, 0, MOST_UNITS);
        }
    }
}
