package dev.warren.orders.feed;

import static dev.warren.edge.feed.Selection.covers;

import dev.warren.edge.feed.JournalTypes;
import dev.warren.edge.feed.Selection;
import dev.warren.edge.feed.SelectionCheck;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.EventType;
import dev.warren.events.OrderEvent.FreeOrderCancelled;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.ShopEvents;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Refuses an entry of {@code types} that can match no new event, because its reader would miss events unnoticed.
 *
 * <p>The types of an added service are known from the journal's bindings, so the service must be added before its
 * events can be selected. While RabbitMQ's management API is unavailable, such an entry is accepted unchecked.
 */
@Singleton
@NullMarked
final class TypeFilterCheck implements SelectionCheck {

    /** The journal may still have these types, but the shop now publishes the ordinary ones for free orders too. */
    private static final Map<String, String> REPLACED = Map.of(
            ShopEvents.typeOf(FreeOrderConfirmed.class).name(),
            ShopEvents.typeOf(OrderConfirmed.class).name(),
            ShopEvents.typeOf(FreeOrderCancelled.class).name(),
            ShopEvents.typeOf(OrderCancelled.class).name());

    private final JournalTypes journal;
    private final List<String> chosenVersions;

    TypeFilterCheck(JournalTypes journal, @Property(name = "messaging.versions") @Nullable List<String> versions) {
        this.journal = journal;
        chosenVersions = versions == null ? List.of() : versions;
    }

    @Override
    public void requireMatchable(Selection selection) {
        for (String entry : selection.types()) {
            List<EventType> ofShop = ShopEvents.types().stream()
                    .filter(it -> !it.personal() && prefix(it.name()).equals(prefix(entry)))
                    .toList();
            if (selection.owner().isPresent()
                    && ofShop.stream().noneMatch(it -> EventOwners.isForCustomers(it.name()))) {
                throw refused(
                        entry,
                        "a customer receives only the shop's own events. Remove it, and let the service that publishes"
                                + " such events serve them");
            }
            if (ofShop.isEmpty()) {
                requireBound(entry);
            } else {
                requirePublished(entry, ofShop, selection.types());
            }
        }
    }

    private void requirePublished(String entry, List<EventType> ofShop, List<String> entries) {
        List<String> successors = ofShop.stream()
                .filter(it -> covers(entry, it.name()))
                .map(this::publishedAs)
                .toList();
        if (successors.isEmpty()) {
            throw refused(
                    entry,
                    "the journal has no such events. Use one of "
                            + listed(ofShop.stream().map(this::publishedAs).toList()));
        }
        if (successors.stream().noneMatch(type -> entries.stream().anyMatch(it -> covers(it, type)))) {
            throw refused(entry, "the shop now publishes %s instead. Add that type".formatted(listed(successors)));
        }
    }

    /** The newest version stands for itself even while an older one is chosen, because consumers are upgraded first. */
    private String publishedAs(EventType type) {
        return chosenVersions.contains(type.name())
                ? type.name()
                : REPLACED.getOrDefault(type.name(), ShopEvents.newest(type).name());
    }

    private void requireBound(String entry) {
        journal.ifNoneIs(type -> covers(entry, type) || (type.endsWith("*") && covers(type, entry)))
                .ifPresent(types -> {
                    List<String> related = types.stream()
                            .filter(it -> prefix(it).equals(prefix(entry)))
                            .toList();
                    List<String> choices = related.isEmpty()
                            ? types.stream().map(it -> prefix(it) + "*").toList()
                            : related;
                    throw refused(
                            entry,
                            "no service publishes such events to the journal. Add its service first, or use one of "
                                    + listed(choices));
                });
    }

    private static String prefix(String type) {
        return type.substring(0, type.indexOf('.') + 1);
    }

    private static String listed(List<String> types) {
        return types.stream().distinct().sorted().collect(Collectors.joining(", "));
    }

    private static ProblemException refused(String entry, String reason) {
        return ProblemException.invalid("types", entry, "has %s, but %s".formatted(entry, reason));
    }
}
