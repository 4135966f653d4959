package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.events.Replays;
import dev.warren.messaging.MessageMetadata;
import io.opentelemetry.api.trace.Span;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A decoded delivery on its way to one route.
 *
 * @param span lasts from its arrival until it is settled
 * @param isSecondCopy whether the route also gets the event in an older version, and so must not act on this one. It
 *     still enters the inbox in its turn, because later ordered events wait for it, and a recovery would take it for lost
 */
public record IncomingEvent(
        Route route,
        Delivery delivery,
        ReceivedEvent event,
        UUID inboxId,
        Span span,
        Settlement settlement,
        boolean isSecondCopy) {

    public IncomingEvent(
            Route route, Delivery delivery, ReceivedEvent event, UUID inboxId, Span span, Settlement settlement) {
        this(route, delivery, event, inboxId, span, settlement, /* isSecondCopy= */ false);
    }

    /** Ends the delivery. Never blocks. */
    public void settle(Outcome outcome) {
        settlement.settle(this, outcome);
    }

    /** Its channel is closed, so the broker delivers the message again. */
    public boolean isStale() {
        return !delivery.channel().isOpen();
    }

    public @Nullable String causationId() {
        return Headers.text(delivery.properties(), "cloudEvents:causationid");
    }

    public MessageMetadata metadata() {
        var properties = delivery.properties();
        return new MessageMetadata(
                event.id(),
                event.type(),
                event.at(),
                FailedMessages.attempts(Headers.of(properties)) + 1,
                causationId(),
                ApplicationHeaders.of(properties));
    }

    public boolean isReplay() {
        return Replays.run(delivery.properties()).isPresent();
    }
}
