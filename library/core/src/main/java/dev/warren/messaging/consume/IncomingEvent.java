package dev.warren.messaging.consume;

import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.events.ApplicationHeaders;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.Replays;
import dev.warren.messaging.retry.FailedMessages;
import io.opentelemetry.api.trace.Span;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A decoded delivery on its way to one route.
 *
 * @param span lasts from its arrival until it is settled
 */
@ApiStatus.Internal
public record IncomingEvent(
        Route route,
        Delivery delivery,
        Heard event,
        UUID inboxId,
        Span span,
        BiConsumer<IncomingEvent, Outcome> settlement) {

    /** Ends the delivery. Never blocks. */
    public void settle(Outcome outcome) {
        settlement.accept(this, outcome);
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
