package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event is never older than its causes, even if its publisher's clock is behind. An erasure relies on that to spare
 * the clean-up that follows it. The time of a cause is that in its id.
 */
public final class CauseTimes {

    private static final String CAUSE = ReceivedEvents.PREFIX + "causationid";

    /** The id of an indirect cause. It is only sent if its time is later than the event's own. */
    private static final String LATER_CAUSE = "warren-later-cause";

    private CauseTimes() {}

    /** Returns the time of a message's latest cause, or {@link Instant#MIN}. */
    public static Instant latest(BasicProperties properties) {
        return timeOf(latestCause(properties));
    }

    /** Returns the message with the latest cause of the handled one, if the clocks contradict their order. */
    public static Message inherit(Message message, @Nullable Delivery handled) {
        String cause = handled == null ? null : latestCause(handled.properties());
        return cause != null
                        && timeOf(cause).isAfter(timeOf(message.properties().getMessageId()))
                        && ReceivedEvents.isCloudEvent(message.properties())
                ? message.withHeader(LATER_CAUSE, cause)
                : message;
    }

    private static @Nullable String latestCause(BasicProperties properties) {
        String direct = Headers.text(properties, CAUSE);
        String indirect = Headers.text(properties, LATER_CAUSE);
        return indirect != null && timeOf(indirect).isAfter(timeOf(direct)) ? indirect : direct;
    }

    /** Returns {@link Instant#MIN} unless the text is a UUID of version 7. */
    static Instant timeOf(@Nullable String text) {
        if (text == null || !EventMessages.ID.matcher(text).matches()) {
            return Instant.MIN;
        }
        UUID id = UUID.fromString(text);
        return id.version() == 7 ? Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16) : Instant.MIN;
    }
}
