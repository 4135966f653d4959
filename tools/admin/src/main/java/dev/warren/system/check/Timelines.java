package dev.warren.system.check;

import dev.warren.system.check.Facts.Aggregate;
import dev.warren.system.check.Ledger.Line;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Compares the orders' timelines with the events on the broker. */
final class Timelines {

    private static final String ORDERS = "order-service";

    private Timelines() {}

    /** Part of I4. A timeline may list an event whose inbox entry has expired. */
    static void complete(Facts facts, Findings found) {
        Map<UUID, List<Line>> timelines =
                facts.evidence.books().timelines().stream().collect(Collectors.groupingBy(Line::orderId));
        Set<String> hears = facts.evidence.traffic().hears().getOrDefault(ORDERS, Set.of());
        Set<UUID> handled = facts.evidence.traffic().inboxes().getOrDefault(ORDERS, Set.of());
        Map<UUID, List<Event>> consumed = facts.events.stream()
                .filter(event -> event.order() != null && hears.contains(event.type()))
                .collect(Collectors.groupingBy(Event::order));
        for (UUID order : facts.orders.keySet()) {
            List<Line> timeline = timelines.getOrDefault(order, List.of());
            found.equal(
                    "published events in the timeline of order", order, published(order, facts), ids(timeline, true));
            received(order, consumed.getOrDefault(order, List.of()), handled, ids(timeline, false), found);
        }
    }

    private static List<UUID> published(UUID order, Facts facts) {
        return facts.histories.getOrDefault(new Aggregate("order", order), List.of()).stream()
                .map(Event::id)
                .toList();
    }

    private static void received(
            UUID order, List<Event> consumed, Set<UUID> handled, List<UUID> timeline, Findings found) {
        var unmatched = new HashSet<>(timeline);
        if (unmatched.size() < timeline.size()) {
            found.add("timeline of order", order, "each event only once", timeline);
        }
        for (Event event : consumed) {
            boolean isListed = unmatched.remove(event.id());
            if (!isListed && handled.contains(event.id())) {
                found.add("timeline of order", order, event.type() + " " + event.id(), "missing");
            }
        }
        unmatched.forEach(
                id -> found.add("timeline of order", order, "an event that was published for it", "event " + id));
    }

    private static List<UUID> ids(List<Line> timeline, boolean isPublished) {
        return timeline.stream()
                .filter(line -> line.said() == isPublished)
                .map(Line::eventId)
                .toList();
    }
}
