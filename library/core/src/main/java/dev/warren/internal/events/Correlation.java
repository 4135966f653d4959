package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.codec.ContentTypes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Passes the CloudEvents attribute {@code correlationid} from an event to the events that it causes.
 *
 * <p>The AMQP property {@code correlation_id} is never inherited. Clients use it to name the message that they
 * answer: Spring AMQP replies with a command's {@code correlation_id} if it has one, and otherwise with its id.
 */
public final class Correlation {

    private static final String ATTRIBUTE = "correlationid";
    private static final String HEADER = ReceivedEvents.PREFIX + ATTRIBUTE;

    /** A longer value could push the headers of the new event over their limit. */
    private static final int MAX_LENGTH = 255;

    private Correlation() {}

    /** Returns the message with the id of its cause, unless it has its own or is plain JSON. */
    public static Message inherit(Message message, @Nullable Delivery cause) {
        if (cause == null
                || !ReceivedEvents.isCloudEvent(message.properties())
                || Headers.of(message.properties()).containsKey(HEADER)) {
            return message;
        }
        String id = of(cause);
        return id == null || id.length() > MAX_LENGTH ? message : message.withHeaders(Map.of(HEADER, id));
    }

    /** Returns the id for logs, spans and the console: the AMQP property, or else an inherited attribute. */
    public static @Nullable String shown(BasicProperties properties) {
        return properties.getCorrelationId() != null ? properties.getCorrelationId() : Headers.text(properties, HEADER);
    }

    private static @Nullable String of(Delivery event) {
        // A message from an existing queue is read as plain JSON, so it need not be a valid CloudEvent.
        if (ContentTypes.isStructuredEvent(event.properties().getContentType())
                && !PlainMessages.isIdentified(event.properties())) {
            return Headers.text(
                    ReceivedEvents.read(event.properties(), event.body()).getExtension(ATTRIBUTE));
        }
        String id = Headers.text(event.properties(), HEADER);
        return id != null ? id : Headers.text(event.properties(), ReceivedEvents.OTHER_PREFIX + ATTRIBUTE);
    }
}
