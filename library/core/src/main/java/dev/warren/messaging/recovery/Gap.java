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
 * <h2>Detection</h2>
 *
 * <p>Each instance writes a marker to its database and its broker when it starts and stops, and at every
 * {@code messaging.recovery.interval}. If the two differ, Warren opens a gap, and reports it in the log, the health,
 * the gauge {@code warren.recovery.gap} and the deployment check. A failover that loses less than one interval can
 * leave the markers equal. Warren then notices only events that the journal has, and not while a queue could hold them
 * all. A queue that is recreated from the broker's own exported definitions is not noticed either.
 *
 * <p>After a new broker or a replaced queue, Warren delivers the missing events automatically, unless a suspicion is
 * open or the service recently ran without their handler. A known loss stays reported until an operator ends it,
 * because a consumer cannot prove that every publisher has written to the journal. {@code DATABASE_RESTARTED} and
 * {@code REQUESTED} also close once nothing is missing or unknown.
 *
 * <h2>Held work</h2>
 *
 * <p>A service whose database never wrote the broker's marker takes nothing from its queues, and its delayed events,
 * recurring events and deadlines wait. It stays ready, publishes other events and continues its sagas' calls. Events
 * that were published after a held event was due are handled before it. Nothing is held if the broker has no marker,
 * the service may not read it, the service consumes nothing, or less than a minute is lost. That minute is measured
 * between markers, so it can be two intervals longer. Even without a hold, a saga's deadlines wait while a restore's
 * gap has events for it, and up to ten more minutes for the other handlers.
 *
 * <p>A second database on the virtual host, such as that of staging, is held in the same way, while the first
 * continues. No dismissal releases it, so give it its own virtual host. Its own events still reach the first one's
 * consumers. While the first does not consume, a copy that is less than a minute old, or an empty database that catches
 * up, is taken for a replacement. If both have consumed, stop the second, and recover the first one's gap.
 *
 * <p>A database that is new at each run, as in tests, can have {@code options=-c%20warren.disposable=on} in its JDBC
 * URL. It never holds its work, so never connect it to production's broker.
 *
 * <p>Other instances follow the end of a hold within one interval. If an event must not count once a held event was
 * due, compare their times in the handler.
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
