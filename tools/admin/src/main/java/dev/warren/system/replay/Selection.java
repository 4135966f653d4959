package dev.warren.system.replay;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the events to replay.
 *
 * @param types empty for all
 * @param order only the events of this order
 */
public record Selection(Instant from, Instant to, Set<String> types, Optional<String> order) {

    /** Selects all events of a period. */
    public static Selection between(Instant from, Instant to) {
        return new Selection(from, to, Set.of(), Optional.empty());
    }

    /** Never includes a message that is not an event. */
    boolean includes(StoredMessage message) {
        return message.at().filter(at -> !at.isBefore(from) && !at.isAfter(to)).isPresent()
                && (types.isEmpty() || types.contains(message.type()))
                && order.map(message::isOfOrder).orElse(true);
    }
}
