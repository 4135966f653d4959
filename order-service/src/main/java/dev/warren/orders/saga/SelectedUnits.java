package dev.warren.orders.saga;

import dev.warren.events.OrderLine;
import dev.warren.orders.saga.OrderInput.Units;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Units that a request names, together with their line.
 *
 * @param number the number of the line, from 1
 */
record SelectedUnits(int number, OrderLine line, LineCount count, int quantity) {

    /**
     * Finds the lines of the requested units, and returns them in the order of the lines.
     *
     * @param kinds the kinds of line that the request may name
     * @throws Rejection if an entry names no such line, or the same line as another entry
     */
    static List<SelectedUnits> of(Order order, List<Units> items, Set<OrderLine.Kind> kinds) {
        List<OrderLine> lines = order.purchase().lines();
        List<LineCount> counts = LineCount.of(order);
        var selected = new TreeMap<Integer, SelectedUnits>();
        for (int i = 0; i < items.size(); i++) {
            Units units = items.get(i);
            String field = "items[" + i + "]." + (units.line() == null ? "sku" : "line");
            int number = number(lines, units, field);
            OrderLine line = lines.get(number - 1);
            if (!kinds.contains(line.kind())) {
                String hint = line.kind() == OrderLine.Kind.TAX
                        ? "A tax is refunded with the lines that it covers"
                        : "Only goods are shipped";
                throw Rejection.invalid(
                        field, "must not name a %s line but was %s. %s".formatted(line.kind(), number, hint));
            }
            if (selected.put(number, new SelectedUnits(number, line, counts.get(number - 1), units.quantity()))
                    != null) {
                throw Rejection.invalid(field, "must not name line %s again. Add up its quantities".formatted(number));
            }
        }
        return List.copyOf(selected.values());
    }

    /** Returns all units of goods that are neither shipped nor cancelled singly. */
    static List<SelectedUnits> open(Order order) {
        List<OrderLine> lines = order.purchase().lines();
        List<LineCount> counts = LineCount.of(order);
        return IntStream.range(0, lines.size())
                .mapToObj(i -> new SelectedUnits(
                        i + 1, lines.get(i), counts.get(i), counts.get(i).open()))
                .filter(it -> it.isGoods() && it.quantity() > 0)
                .toList();
    }

    private static int number(List<OrderLine> lines, Units units, String field) {
        Integer number = units.line();
        if (number != null) {
            if (number < 1 || number > lines.size()) {
                throw Rejection.invalid(
                        field, "must be a line of the order, 1 to %s, but was %s".formatted(lines.size(), number));
            }
            return number;
        }
        List<Integer> matches = IntStream.rangeClosed(1, lines.size())
                .filter(it -> lines.get(it - 1).sku() instanceof String sku && sku.equals(units.sku()))
                .boxed()
                .toList();
        if (matches.isEmpty()) {
            throw Rejection.invalid(field, "must be a SKU of the order but was \"%s\"".formatted(units.sku()));
        }
        if (matches.size() > 1) {
            throw Rejection.invalid(
                    field,
                    "must be on only one line, but \"%s\" is on the lines %s. Send line instead"
                            .formatted(units.sku(), matches));
        }
        return matches.getFirst();
    }

    boolean isGoods() {
        return line.kind() == OrderLine.Kind.GOODS;
    }

    /**
     * @param action what would happen to the units, such as {@code shipped}
     * @throws Rejection if more units are selected than remain
     */
    void requireAtMost(int remaining, String action) {
        if (quantity > remaining) {
            throw new Rejection(
                    "TOO_MANY_UNITS",
                    "%s has %s left to be %s, but the request has %s. Read the order again"
                            .formatted(describe(), remaining, action, quantity));
        }
    }

    String describe() {
        return "line %s (%s)".formatted(number, isGoods() ? line.sku() : line.kind());
    }
}
