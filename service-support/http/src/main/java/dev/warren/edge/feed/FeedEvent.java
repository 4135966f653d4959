package dev.warren.edge.feed;

import dev.warren.internal.journal.JournalPosition;

/**
 * An event, ready to be sent to any number of readers.
 *
 * @param block the server-sent event
 */
record FeedEvent(JournalPosition mark, EventKeys keys, byte[] block) {

    long offset() {
        return mark.offset();
    }
}
