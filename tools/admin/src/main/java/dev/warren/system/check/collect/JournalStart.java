package dev.warren.system.check.collect;

import dev.warren.system.check.Traffic.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the journal reaches back to the shop's beginning. The journal of a new broker has dropped nothing,
 * but it lacks the first events of the oldest order or user.
 */
final class JournalStart {

    /** Covers the difference between clocks, and instances that move to a new broker one after the other. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private final Set<UUID> missing;
    private @Nullable Instant firstOrder;

    /** @param oldest the first order and the first user in the databases */
    JournalStart(Set<UUID> oldest) {
        missing = new HashSet<>(oldest);
    }

    /** @param event the next one in the journal */
    void read(Event event) {
        boolean startsOrder = event.type().startsWith("order.")
                && event.sequence() == 1
                && event.subject().equals(event.order());
        // The journal does not keep a user's first event, which has personal data.
        boolean startsUser = event.kind().equals("user.credit-limit-changed") && event.sequence() == 2;
        if (startsOrder || startsUser) {
            missing.remove(event.subject());
        }
        if (startsOrder && firstOrder == null) {
            firstOrder = event.at();
        }
    }

    /**
     * Returns the time after which an order or a user must have all its events in the journal; empty if all must.
     *
     * @param droppedUntil empty if the journal has dropped no event
     */
    Optional<Instant> completeSince(Optional<Instant> droppedUntil) {
        Optional<Instant> dropped = droppedUntil.map(it -> it.plus(MARGIN));
        if (missing.isEmpty()) {
            return dropped;
        }
        // Other events prove no start, because a service can publish them again with their original time.
        Instant begun = firstOrder == null ? Instant.MAX : firstOrder.plus(MARGIN);
        return Optional.of(dropped.filter(begun::isBefore).orElse(begun));
    }
}
