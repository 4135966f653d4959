package dev.warren.messaging.recovery;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the journal could bring back the messages of one queue after a purge. Immutable.
 *
 * @param types the event types that the queue receives
 * @param oldest when the oldest of its first 2,000 messages was published, or null if it is empty or that is unknown
 * @param reasonsToKeep why a purge could destroy events, as sentences
 * @see dev.warren.WarrenBuilder#inspectQueues
 * @since 0.1.0
 */
public record QueueReport(
        String queue,
        List<String> types,
        long messages,
        @Nullable Instant oldest,
        List<String> reasonsToKeep) {

    public QueueReport {
        types = List.copyOf(types);
        reasonsToKeep = List.copyOf(reasonsToKeep);
    }

    /** Returns whether the queue has messages, and the journal keeps all its types and still has its first messages. */
    public boolean mayPurge() {
        return reasonsToKeep.isEmpty();
    }

    /** Returns one line that begins with {@code MAY PURGE} or {@code KEEP}. */
    @Override
    public String toString() {
        String facts =
                "%s %s: %s messages%s".formatted(queue, types, messages, oldest == null ? "" : " since " + oldest);
        return mayPurge() ? "MAY PURGE " + facts : "KEEP %s. %s".formatted(facts, String.join(". ", reasonsToKeep));
    }
}
