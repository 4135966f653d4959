package dev.warren.system.check.collect;

import static dev.warren.system.check.collect.Coverage.timeOf;

import dev.warren.system.check.Traffic;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the events with the services' inboxes, share by share, and leaves out what the {@link Coverage} excludes. */
final class MessageShares implements AutoCloseable {

    private static final Comparator<UUID> BY_TAIL =
            Comparator.comparing(UUID::getLeastSignificantBits, Long::compareUnsigned);

    private final Archive archive;
    private final Coverage coverage;
    private final Omissions omissions;
    private final Sorted<Event> byTail = new Sorted<>(Event.class, Comparator.comparing(Event::id, BY_TAIL));
    private Instant earliest = Instant.MAX;

    MessageShares(Archive archive, Coverage coverage, Omissions omissions) {
        this.archive = archive;
        this.coverage = coverage;
        this.omissions = omissions;
    }

    void add(Event event) {
        byTail.add(event);
        if (event.at().isAfter(Instant.EPOCH) && event.at().isBefore(earliest)) {
            earliest = event.at();
        }
    }

    /** @param hasAllEvents whether every event that was ever published has been added */
    void each(int size, boolean hasAllEvents, List<Parked> deadLetters, Consumer<Traffic> share) {
        // Without all events, an unknown entry proves nothing, so only the known ones are looked up.
        Map<String, Rows<UUID, UUID>> inboxes = new HashMap<>();
        if (hasAllEvents) {
            archive.hears()
                    .keySet()
                    .forEach(service -> inboxes.put(service, new Rows<>(archive.inbox(service), id -> id, BY_TAIL)));
        }
        Rows<Event, UUID> rows =
                new Rows<>(archive.shown(byTail.read(), "messages", byTail.size()), Event::id, BY_TAIL);
        do {
            UUID bound = rows.keyAfter(size);
            List<Event> unnamed = rows.until(bound);
            Map<String, Set<UUID>> handled = new HashMap<>();
            for (String service : archive.hears().keySet()) {
                Rows<UUID, UUID> inbox = inboxes.get(service);
                handled.put(
                        service,
                        new HashSet<>(
                                inbox == null
                                        ? archive.handled(service, ids(consumedBy(service, unnamed)))
                                        : inbox.until(bound)));
            }
            List<Event> events = PersonalEvents.named(
                    unnamed, Stream.concat(handled.values().stream().flatMap(Set::stream), Collector.ids(deadLetters)));
            var parked = new ArrayList<Parked>();
            handled.forEach((service, ids) -> {
                removeExplained(service, ids, events);
                ids.addAll(archive.completedByHandlers(service, events));
                Set<UUID> unhandled = excuseUncovered(service, ids, events, hasAllEvents);
                if (!unhandled.isEmpty()) {
                    parked.addAll(archive.parked(service, unhandled));
                }
            });
            share.accept(new Traffic(archive.hears(), events, handled, Map.of(), parked, List.of()));
        } while (rows.next() != null);
    }

    /** Removes the entries of events that were published during the check, or for a listener that has been removed. */
    private void removeExplained(String service, Set<UUID> inbox, List<Event> events) {
        var former = new HashSet<>(coverage.inbox(service).subscriptions().keySet());
        former.removeAll(archive.hears().getOrDefault(service, Set.of()));
        Set<UUID> consumed = ids(consumedBy(service, events));
        inbox.removeIf(id -> !consumed.contains(id)
                && (!former.isEmpty()
                        || id.version() == 7
                                && timeOf(id).isAfter(coverage.activity().since())));
    }

    /** Counts as handled the events that the service need not have handled, and returns the other unhandled ones. */
    private Set<UUID> excuseUncovered(String service, Set<UUID> inbox, List<Event> events, boolean hasAllEvents) {
        var unhandled = new HashSet<UUID>();
        for (Event event : consumedBy(service, events)) {
            if (inbox.contains(event.id())) {
                continue;
            }
            // An added service's event has no time here, and neither has a personal event that no service has stored.
            Instant at =
                    event.at().equals(Instant.EPOCH) && event.id().version() == 7 ? timeOf(event.id()) : event.at();
            boolean isDated = at.isAfter(Instant.EPOCH);
            if (isDated
                    ? at.isAfter(coverage.activity().since())
                    : !coverage.activity().wasIdle()) {
                inbox.add(event.id());
            } else if (isDated ? covers(service, event, at) : hasAllEvents && covers(service, event, earliest)) {
                unhandled.add(event.id());
            } else {
                inbox.add(event.id());
                omissions.add(Omissions.Kind.DELIVERIES, 1);
            }
        }
        return unhandled;
    }

    private boolean covers(String service, Event event, Instant at) {
        return !at.isBefore(coverage.history().restoredAt())
                && coverage.inbox(service).covers(event.type(), at);
    }

    private List<Event> consumedBy(String service, List<Event> events) {
        Set<String> types = archive.hears().getOrDefault(service, Set.of());
        return events.stream().filter(event -> types.contains(event.type())).toList();
    }

    private static Set<UUID> ids(List<Event> events) {
        return events.stream().map(Event::id).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        byTail.close();
    }
}
