package dev.warren.system.check.collect;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.ServiceNeeds;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.support.Participant;
import dev.warren.system.check.Traffic.Event;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks up events in the inbox of a service whose entries do not match the journal one to one. A named handler stores
 * hashes instead of message ids, and an approver is usually added to a shop that already has events.
 */
record HandlerInboxes(Participant service, Snapshot database) {

    static boolean areNeededFor(Participant service) {
        return service.consumes().stream().anyMatch(it -> ShopEvents.isA(it, ApprovalEvent.ApprovalRequested.class))
                || !ServiceNeeds.of(service).handlers().isEmpty();
    }

    /** Returns the events that each of their handlers has handled, unless it was added after them. */
    Set<UUID> completed(List<Event> events) {
        Set<UUID> completed = events.stream()
                .filter(event -> service.consumes().contains(event.type()))
                .map(Event::id)
                .collect(Collectors.toCollection(HashSet::new));
        ServiceNeeds needs = ServiceNeeds.of(service);
        completed.removeAll(unhandled(null, needs.consumes(), events));
        // The dedicated queue of an unnamed handler has the name of its event type.
        needs.handlers()
                .forEach((name, types) ->
                        completed.removeAll(unhandled(types.contains(name) ? null : name, types, events)));
        return completed;
    }

    private Set<UUID> unhandled(@Nullable String handler, Set<String> types, List<Event> events) {
        var recipient = new Recipient(service, handler);
        Map<String, Instant> since = CoverageReader.subscriptions(database, "handler", Objects.toString(handler, ""));
        var byInboxId = new HashMap<UUID, UUID>();
        for (Event event : events) {
            // The time of an added service's event is not known.
            boolean isEarlier = event.at().isAfter(Instant.EPOCH)
                    && event.at().isBefore(since.getOrDefault(event.type(), Instant.EPOCH));
            if (types.contains(event.type()) && !isEarlier) {
                byInboxId.put(recipient.inboxId(event.id()), event.id());
            }
        }
        database.rows(UUID.class, "select message_id from inbox where message_id = any(?)", (Object)
                        byInboxId.keySet().toArray(UUID[]::new))
                .forEach(byInboxId::remove);
        return Set.copyOf(byInboxId.values());
    }
}
