package dev.warren.internal.consume;

import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.CommandKeys;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The message from which a saga gets an input, directly or through a handler.
 *
 * @param inboxId differs for each recipient of the message
 * @param attempt from 1
 * @param mayBeRepeated whether the message may have started an instance that a restore has undone
 * @param answers the value of {@link #ANSWERS}
 * @param commandKey like the components after it, a header of {@link CommandKeys}
 */
public record SagaOrigin(
        UUID messageId,
        UUID inboxId,
        @Nullable Instant publishedAt,
        long attempt,
        boolean mayBeRepeated,
        boolean isOrdered,
        @Nullable String answers,
        @Nullable UUID commandKey,
        @Nullable UUID causeKey,
        @Nullable UUID answeredKey,
        @Nullable String commandReplies,
        @Nullable String causeReplies) {

    /** The header of a message that was delivered from the journal because it was missing. */
    public static final String RECOVERED = "warren-recovered";

    /** The header in which a saga's final event names the command that started its instance. */
    public static final String ANSWERS = "warren-answers";

    public static SagaOrigin of(IncomingEvent event) {
        var headers = Headers.of(event.delivery().properties());
        return new SagaOrigin(
                event.event().id(),
                event.inboxId(),
                event.event().at(),
                FailedMessages.attempts(headers) + 1,
                headers.containsKey(RECOVERED) || headers.containsKey(FailedMessages.REDRIVEN),
                Predecessors.areNamed(event.delivery().properties()),
                Headers.text(headers.get(ANSWERS)),
                CommandKeys.read(event.delivery(), CommandKeys.OF_COMMAND),
                CommandKeys.read(event.delivery(), CommandKeys.OF_CAUSE),
                CommandKeys.read(event.delivery(), CommandKeys.OF_ANSWERED),
                CommandKeys.readReplies(event.delivery(), CommandKeys.REPLIES),
                CommandKeys.readReplies(event.delivery(), CommandKeys.REPLIES_OF_CAUSE));
    }
}
