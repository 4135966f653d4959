package dev.warren.system.check;

import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Upcasts the order events that earlier releases have left in the journal, so that the rules know only the current ones. */
final class EarlierEvents {

    private static final Set<String> FREE_TYPES = Set.of("order.free-confirmed", "order.free-cancelled");

    private EarlierEvents() {}

    /** @param order the stored order, whose reason is exact */
    static Event upcast(Event event, @Nullable Order order) {
        String type = FREE_TYPES.contains(event.kind()) ? event.type().replace("free-", "") : event.type();
        String reason = event.byStaff() && "BY_CUSTOMER".equals(event.reason()) ? shopsReason(order) : event.reason();
        return new Event(
                event.id(),
                type,
                event.subject(),
                event.sequence(),
                event.at(),
                event.order(),
                event.cause(),
                event.amount(),
                reason,
                event.approver(),
                event.byStaff(),
                event.abandoned(),
                event.contents());
    }

    private static @Nullable String shopsReason(@Nullable Order order) {
        return order != null && order.refusalCode() != null ? order.reason() : "BY_STAFF";
    }
}
