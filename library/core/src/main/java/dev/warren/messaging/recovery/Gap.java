package dev.warren.messaging.recovery;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A period in which the service may have lost events, and what the journal shows about it. Counts are per handler, so
 * an event that two handlers lack counts twice. Immutable.
 *
 * @param id changes whenever the gap grows, so that a decision applies only to what the operator has seen
 * @param missingByHandler the events that are not handled, held, being retried or dead letters, by a name such as
 *     {@code billing} or {@code billing/mail}
 * @param first the time of the oldest missing event, or null if none is missing
 * @param last the time of the newest missing event, or null if none is missing
 * @param queued how many of the missing events may only be waiting in a queue; it does not include those that the
 *     instances have received and not handled yet, which count as missing too
 * @param unknown what the comparison could not establish, and what a recovery would repeat, as sentences. They
 *     include the number of events that it would leave out, for each handler and reason
 * @param approvedBy who has approved the delivery that is in progress, or null if none is
 * @since 0.1.0
 */
public record Gap(
        UUID id,
        Cause cause,
        Instant noticedAt,
        Map<String, Long> missingByHandler,
        @Nullable Instant first,
        @Nullable Instant last,
        long queued,
        List<String> unknown,
        @Nullable String approvedBy) {

    /** Why events may be missing. Of several causes, a gap has the last in this order that is not a suspicion, if any. */
    public enum Cause {
        /** An operator has called {@link Recovery#suspect}. */
        REQUESTED("an operator has requested a comparison with the journal"),
        /** One of the service's queues was deleted and created again. */
        QUEUE_REPLACED("a queue of the service was deleted and created again"),
        /** The broker is new, or has lost its messages. */
        NEW_BROKER("the broker is not the one that the service used, or it has lost its messages"),
        /** The database lacks work that the broker has seen. */
        RESTORED("the database lacks work that the broker has seen, as after a restore or a failover, or with a new"
                + " database or a copy"),
        /** Another database uses the service's queues. */
        SHARED_QUEUE("another database uses the service's queues, or has done so; give each its own virtual host"),
        /** Events look missing after a restart of the database. Another instance may only be handling them slowly. */
        DATABASE_RESTARTED(
                "events look missing since the database was restarted or moved, although they may only be in progress"),
        /** The marker is gone although the queues remain. */
        MARKER_LOST(
                "the broker has the service's queues but not its marker, as after a purge, a TTL or an import of definitions");

        private final String description;

        Cause(String description) {
            this.description = description;
        }

        /** Returns whether a loss is only suspected. Warren then delivers nothing without an operator's approval. */
        public boolean isSuspicion() {
            return this == REQUESTED || this == DATABASE_RESTARTED || this == MARKER_LOST;
        }

        /** Returns the cause as a clause for people. */
        public String description() {
            return description;
        }
    }

    public Gap {
        missingByHandler = Collections.unmodifiableMap(new TreeMap<>(missingByHandler));
        unknown = List.copyOf(unknown);
    }

    /** Returns the number of missing events of all handlers. */
    public long missing() {
        return missingByHandler.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns a summary that begins with the cause, such as {@code RESTORED: …}. */
    @Override
    public String toString() {
        var text = new StringBuilder("%s: %s. ".formatted(cause, cause.description));
        text.append(
                missing() == 0
                        ? "The journal has no missing event"
                        : "Missing events: %s, from %s to %s".formatted(missing(), first, last));
        if (queued > 0) {
            text.append(". Up to %s of them may still be in a queue; Warren does not know which".formatted(queued));
        }
        unknown.forEach(it -> text.append(". ").append(it));
        return text.toString();
    }
}
