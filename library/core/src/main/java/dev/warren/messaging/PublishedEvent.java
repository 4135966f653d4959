package dev.warren.messaging;

import java.time.Instant;

/**
 * An event that a {@link Decision} publishes.
 *
 * <p>Its message id is derived from the event's subject, the sequence and the time. Publishing the event again with the
 * same sequence and time produces the same id, so consumers that have already handled it skip it.
 *
 * @param event an event that the service publishes
 * @param sequence the aggregate's version: 1 for its first event, and one more for each further event
 * @param at when the event happened, in whole milliseconds
 * @since 0.1.0
 */
public record PublishedEvent(Object event, long sequence, Instant at) {

    public PublishedEvent {
        if (sequence < 1) {
            throw new IllegalArgumentException("The sequence of an event must be at least 1 but was " + sequence);
        }
    }
}
