package dev.warren.edge.feed;

import dev.warren.internal.journal.JournalPosition;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event, ready to be sent to any number of readers.
 *
 * @param subject null if it has none
 * @param order its correlation, null if it belongs to no order
 * @param owner null if it belongs to no customer
 * @param block the server-sent event
 */
record FeedEvent(
        JournalPosition mark,
        String type,
        @Nullable String subject,
        @Nullable String order,
        @Nullable UUID owner,
        byte[] block) {

    long offset() {
        return mark.offset();
    }
}
