package dev.warren.system.check.collect;

import dev.warren.events.OrderEvent;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.StockUnits;
import dev.warren.system.check.Contents;
import dev.warren.system.check.Contents.Units;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the lines and units of an event to the checker's own types. */
public final class EventContents {

    private EventContents() {}

    /** Returns null if the event has neither lines nor units. */
    public static @Nullable Contents of(Object event) {
        return switch (event) {
            case OrderEvent.OrderConfirmed it when it.lines() != null -> ofLines(it.lines());
            case OrderEvent.OrderConfirmed it when it.items() != null -> ofLines(OrderLines.of(it.items()));
            case OrderEvent.OrderShipped it -> {
                var units = it.items().stream()
                        .map(item -> new Units(item.line(), item.quantity(), true, 0))
                        .toList();
                yield new Contents(List.of(), it.shipment(), units, false, 0, stock(it.units()));
            }
            case OrderEvent.ShipmentCorrected it -> new Contents(List.of(), it.shipment(), List.of(), false, 0, null);
            case OrderEvent.ItemsReturned it -> {
                var units = it.items().stream()
                        .map(item -> new Units(
                                item.line(),
                                item.quantity(),
                                item.shipped(),
                                item.amount().getAmountMinorLong()))
                        .toList();
                long refund = it.refund().getAmountMinorLong();
                yield new Contents(List.of(), it.number(), units, it.restock(), refund, stock(it.units()));
            }
            case OrderEvent.OrderFulfilled it when it.units() != null -> Contents.ofStock(stock(it.units()));
            case OrderEvent.OrderCancelled it when it.units() != null -> Contents.ofStock(stock(it.units()));
            default -> null;
        };
    }

    private static Contents ofLines(List<OrderLine> lines) {
        return Contents.ofLines(lines.stream()
                .map(it -> new Contents.Line(
                        it.sku(),
                        it.kind() == OrderLine.Kind.TAX,
                        it.quantity(),
                        it.amount().getAmountMinorLong()))
                .toList());
    }

    private static Contents.Stock stock(StockUnits units) {
        return new Contents.Stock(
                units.revision(),
                units.articles().stream()
                        .map(it -> new Contents.Article(it.sku(), it.open(), it.removed()))
                        .collect(Collectors.toSet()));
    }
}
