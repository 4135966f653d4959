package dev.warren.events;

import java.util.Optional;
import java.util.UUID;

/**
 * An event that one of the shop's services publishes. Events are immutable and thread-safe. Each record validates its
 * fields in its constructor and throws {@link InvalidFieldException} for an invalid value, so every instance can be
 * serialized and read back, unless it contains the enum value {@code UNRECOGNIZED}.
 *
 * @since 0.1.0
 */
public sealed interface Event permits UserEvent, OrderEvent, PaymentEvent, NotificationEvent {

    /** Returns the ID of the aggregate that published the event. The events of a subject are numbered without gaps. */
    UUID subject();

    /** Returns the order that the event is about, if any. It becomes the correlation ID of the message. */
    Optional<OrderId> order();
}
