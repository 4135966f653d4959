package dev.warren.system.check;

import static dev.warren.system.check.SagaTable.ADDRESS_CHANGED;
import static dev.warren.system.check.SagaTable.CANCELLED;
import static dev.warren.system.check.SagaTable.CORRECTED;
import static dev.warren.system.check.SagaTable.FULFILLED;
import static dev.warren.system.check.SagaTable.RETURNED;
import static dev.warren.system.check.SagaTable.SHIPPED;

import dev.warren.system.check.Contents.Article;
import dev.warren.system.check.Contents.Stock;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Counts the units of one order through its shipments and returns: I21. */
final class UnitCounts {

    /** Where the units of one line are. */
    private static final class Count {
        private final Contents.Line line;
        private int open;
        private int withCustomer;
        private int removed;

        Count(Contents.Line line) {
            this.line = line;
            this.open = line.tax() ? 0 : line.quantity();
        }

        void ship(int quantity) {
            open -= quantity;
            withCustomer += quantity;
            removed += quantity;
        }

        void takeBack(int quantity, boolean restock) {
            withCustomer -= quantity;
            removed -= restock ? quantity : 0;
        }

        void cancel(int quantity, boolean restock) {
            open -= quantity;
            removed += restock ? 0 : quantity;
        }
    }

    private final UUID order;
    private final List<Count> counts;
    private final List<Count> goods;
    private final Findings found;
    private int shipments;
    private int returns;
    private boolean isClosed;
    private @Nullable Stock reported;

    private UnitCounts(UUID order, List<Contents.Line> lines, Findings found) {
        this.order = order;
        this.counts = lines.stream().map(Count::new).toList();
        this.goods = counts.stream().filter(it -> it.line.sku() != null).toList();
        this.found = found;
    }

    static void addUp(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            List<Contents.Line> lines = facts.linesOf(order.id());
            if (!lines.isEmpty()) {
                new UnitCounts(order.id(), lines, found).follow(facts.historyOf(order.id()));
            }
        }
    }

    private void follow(List<Event> history) {
        for (Event event : history) {
            Contents contents = event.contentsOrNone();
            switch (event.kind()) {
                case SHIPPED -> {
                    found.equal("number of the next shipment of order", order, ++shipments, contents.number());
                    contents.units().forEach(units -> ship(event, units));
                    compareStock(event);
                }
                case RETURNED -> {
                    found.equal("number of the next return of order", order, ++returns, contents.number());
                    contents.units().forEach(units -> takeBack(event, units, contents.restock()));
                    compareStock(event);
                }
                case FULFILLED, CANCELLED -> close(event);
                case CORRECTED -> {
                    if (contents.number() > shipments) {
                        found.add(step(event), order, "a shipment up to number " + shipments, contents.number());
                    }
                }
                case ADDRESS_CHANGED -> {
                    if (shipments > 0) {
                        found.add(step(event), order, "before the first shipment", "after it");
                    }
                }
                default -> {}
            }
        }
        if (!isClosed && goods.stream().allMatch(it -> it.open == 0)) {
            found.add("order", order, "fulfilled with its last unit", "not fulfilled");
        }
    }

    private void ship(Event event, Contents.Units units) {
        Count count = count(units);
        requireAtMost(count == null || count.line.sku() == null ? 0 : count.open, "open", units, event);
        if (count != null) {
            count.ship(units.quantity());
        }
    }

    private void takeBack(Event event, Contents.Units units, boolean restock) {
        Count count = count(units);
        if (count == null) {
            requireAtMost(0, "ordered", units, event);
        } else if (units.shipped() && count.line.sku() != null) {
            requireAtMost(count.withCustomer, "shipped and not returned", units, event);
            count.takeBack(units.quantity(), restock);
        } else {
            requireAtMost(count.open, "open", units, event);
            count.cancel(units.quantity(), restock);
        }
    }

    /** A fulfillment ships the open units, and a cancellation releases them. */
    private void close(Event event) {
        isClosed = true;
        for (Count count : goods) {
            if (event.kind().equals(FULFILLED)) {
                count.ship(count.open);
            } else {
                count.cancel(count.open, true);
            }
        }
        if (shipments + returns > 0) {
            compareStock(event);
        }
    }

    /** A stock service keeps the highest revision, so other numbers need a higher one. */
    private void compareStock(Event event) {
        Stock stock = event.contentsOrNone().stock();
        found.equal("units in " + step(event), order, articles(), stock == null ? null : stock.articles());
        if (stock != null && reported != null && stock.revision() <= reported.revision() && !stock.equals(reported)) {
            found.add("revision in " + step(event), order, "above " + reported.revision(), stock.revision());
        }
        reported = stock;
    }

    private Set<Article> articles() {
        Map<String, Article> bySku = new HashMap<>();
        for (Count count : goods) {
            String sku = String.valueOf(count.line.sku());
            // A negative count has been reported already.
            var article = new Article(sku, Math.max(0, count.open), Math.max(0, count.removed));
            bySku.merge(
                    sku,
                    article,
                    (one, other) -> new Article(sku, one.open() + other.open(), one.removed() + other.removed()));
        }
        return Set.copyOf(bySku.values());
    }

    private @Nullable Count count(Contents.Units units) {
        return units.line() <= counts.size() ? counts.get(units.line() - 1) : null;
    }

    private void requireAtMost(int available, String which, Contents.Units units, Event event) {
        if (units.quantity() > available) {
            found.add(
                    "units of line %s in %s".formatted(units.line(), step(event)),
                    order,
                    "at most the %s that were %s".formatted(available, which),
                    units.quantity());
        }
    }

    private static String step(Event event) {
        return "%s (sequence %s) of order".formatted(event.kind(), event.sequence());
    }
}
