package dev.warren.orders.saga;

import dev.warren.events.OrderLine;
import dev.warren.events.ReturnedUnits;
import java.util.ArrayList;
import java.util.List;

/**
 * Where the units of one line are. A charge is never shipped, and counts as cancelled once it is refunded.
 *
 * @param shipped including the units that were returned later
 * @param cancelled the units that were cancelled singly, before they were shipped
 */
public record LineCount(int ordered, int shipped, int cancelled, int returned) {

    /** Returns one count for each of the order's lines. */
    public static List<LineCount> of(Order order) {
        List<OrderLine> lines = order.purchase().lines();
        int[] shipped = new int[lines.size()];
        int[] cancelled = new int[lines.size()];
        int[] returned = new int[lines.size()];
        for (History.Shipment shipment : order.history().shipments()) {
            shipment.items().forEach(it -> shipped[it.line() - 1] += it.quantity());
        }
        for (History.Return taken : order.history().returns()) {
            for (ReturnedUnits it : taken.items()) {
                int[] counts = it.shipped() && it.sku() != null ? returned : cancelled;
                counts[it.line() - 1] += it.quantity();
            }
        }
        var counts = new ArrayList<LineCount>(lines.size());
        for (int i = 0; i < lines.size(); i++) {
            int ordered = lines.get(i).quantity();
            // A fulfillment without a body ships the rest, and records no shipment.
            boolean isFulfilled = order.fulfilledAt() != null && lines.get(i).kind() == OrderLine.Kind.GOODS;
            int sent = isFulfilled ? ordered - cancelled[i] : shipped[i];
            counts.add(new LineCount(ordered, sent, cancelled[i], returned[i]));
        }
        return List.copyOf(counts);
    }

    /** Returns the units that are neither shipped nor cancelled singly, also if the whole order is cancelled. */
    public int open() {
        return ordered - shipped - cancelled;
    }
}
