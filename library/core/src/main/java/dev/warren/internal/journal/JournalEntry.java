package dev.warren.internal.journal;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.UnreadableMessageException;
import io.cloudevents.CloudEvent;

/**
 * A message of the journal, as it was published.
 *
 * @param offset its place: larger than those of all before it, not always by one; it never changes
 */
public record JournalEntry(long offset, BasicProperties properties, byte[] body) {

    public JournalPosition mark() {
        return new JournalPosition(offset, properties.getMessageId());
    }

    /**
     * The event with its data as it is in the journal, in whatever version that was said, and its {@code traceparent}.
     *
     * @throws UnreadableMessageException if it is none; its data was not looked at
     */
    public CloudEvent event() {
        return EventMessages.event(properties, body);
    }
}
