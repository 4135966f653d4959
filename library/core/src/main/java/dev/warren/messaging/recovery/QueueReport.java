package dev.warren.messaging.recovery;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the journal could bring back the messages of one queue after a purge. Immutable.
 *
 * <p>Never purge a queue that has no report, such as {@code SERVICE.events.dead} or one that Warren did not declare.
 * The inspection cannot detect these reasons to keep a queue:
 *
 * <ul>
 *   <li>Behind its first 2,000 messages, it has replayed events, or retries or redrives that are older than the
 *       journal.
 *   <li>Since its oldest message, one of its types was taken out of the journal, or the journal was unbound.
 *   <li>The journal is about to drop its oldest message. Compare its age with {@code warren.journal.oldest.age}.
 * </ul>
 *
 * <p>If the only reason to keep it is that the journal has no recent event of a rare type, you may purge it if the
 * journal is bound for that type. A type outside the journal is best given a named handler, which has its own queue.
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
