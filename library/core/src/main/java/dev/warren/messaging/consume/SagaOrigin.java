package dev.warren.messaging.consume;

import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.retry.FailedMessages;
import java.time.Instant;
import java.util.UUID;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The message that starts a saga instance, directly or through a handler.
 *
 * @param inboxId differs for each recipient of the message
 * @param mayBeRepeated whether the message may have started an instance that a restore has undone
 */
@ApiStatus.Internal
public record SagaOrigin(UUID inboxId, @Nullable Instant publishedAt, boolean mayBeRepeated) {

    /** The header of a message that was delivered from the journal because it was missing. */
    public static final String RECOVERED = "warren-recovered";

    public static SagaOrigin of(IncomingEvent event) {
        var headers = Headers.of(event.delivery().properties());
        return new SagaOrigin(
                event.inboxId(),
                event.event().at(),
                headers.containsKey(RECOVERED) || headers.containsKey(FailedMessages.REDRIVEN));
    }
}
