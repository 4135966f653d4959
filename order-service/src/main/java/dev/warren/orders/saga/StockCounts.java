package dev.warren.orders.saga;

import dev.warren.events.OrderLine;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.StockUnits;
import dev.warren.events.StockUnits.Article;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts an order's units by SKU, as a stock service needs them. */
final class StockCounts {

    private StockCounts() {}

    static StockUnits of(Order order) {
        boolean isCancelled = order instanceof Order.Cancelled;
        List<OrderLine> lines = order.purchase().lines();
        List<LineCount> counts = LineCount.of(order);
        History history = order.history();
        int[] restocked = new int[lines.size()];
        for (History.Return taken : history.returns()) {
            for (ReturnedUnits it : taken.items()) {
                restocked[it.line() - 1] += taken.restock() ? it.quantity() : 0;
            }
        }
        Map<String, Article> articles = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).sku() instanceof String sku) {
                LineCount count = counts.get(i);
                int removed = count.shipped() + count.cancelled() - restocked[i];
                articles.merge(sku, new Article(sku, isCancelled ? 0 : count.open(), removed), StockCounts::sum);
            }
        }
        int revision = history.shipments().size()
                + history.returns().size()
                + (order.fulfilledAt() == null ? 0 : 1)
                + (isCancelled ? 1 : 0);
        return new StockUnits(revision, List.copyOf(articles.values()));
    }

    private static Article sum(Article one, Article other) {
        return new Article(one.sku(), one.open() + other.open(), one.removed() + other.removed());
    }
}
