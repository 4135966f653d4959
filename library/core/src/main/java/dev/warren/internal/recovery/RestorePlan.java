package dev.warren.internal.recovery;

import com.rabbitmq.client.Channel;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.recovery.GapRules.Coverage;
import dev.warren.internal.saga.Programs;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.RestoreReport;
import dev.warren.saga.SagaReport;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds out what the recovery after a restore has to do, and describes it. Changes nothing. For one thread. */
final class RestorePlan {

    /** Allows for clocks, and for the time of a backup that was noted by hand. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private static final String WAS_QUEUED = """
            select from /*warren.*/warren_console_audit
            where action = 'RECOVERY_COMPLETED' and starts_with(target, ?) limit 1""";

    final OpenGap gap;
    final LostPeriod lost;
    final List<Subscriber> subscribers;
    final List<SagaReport> sagas;
    final DelayedStarts delayedStarts;

    /** Whether an earlier call has delivered the events. They look missing until their handlers have finished. */
    final boolean wasQueued;

    /** The number of messages in each held queue that has any. */
    final Map<String, Long> waiting;

    private final RecoveryContext context;
    private final GapSelection selection;
    private final @Nullable Marker marker;
    private final JournalPart part;
    private final Instant lastUsed;

    /**
     * @throws IllegalArgumentException if the database cannot be that of the snapshot
     * @throws IllegalStateException if the gap is not that of a restore, or this instance cannot recover it
     */
    RestorePlan(RecoveryContext context, GapWatch watch, RestoredSagas restored, MarkerRow row, Instant snapshot)
            throws SQLException, IOException, InterruptedException {
        this.context = context;
        GapSelection events = GapSelection.of(row);
        gap = events.gap();
        marker = watch.marker();
        subscribers = context.running(Sql.transact(context.database(), context.instances()::read));
        requireRestore(context, watch, row, gap, subscribers);
        // The database writes no marker until it has replaced that of its predecessor.
        lastUsed = row.foreignMarker() == null || row.written().isEmpty()
                ? Instant.EPOCH
                : Marker.timeOf(row.written().getFirst());
        if (snapshot.isBefore(lastUsed.minus(TOLERANCE)) || !snapshot.isBefore(gap.noticedAt())) {
            throw new IllegalArgumentException(
                    "snapshot must be the time of the backup, which is after %s and before %s, but was %s"
                            .formatted(lastUsed, gap.noticedAt(), snapshot));
        }
        lost = new LostPeriod(
                context.service(),
                Collections.max(List.of(snapshot, lastUsed)),
                lostUntil(row, gap, context.settings().interval()));
        selection = events.without(lost);
        part = JournalPart.untilNow(context);
        if (restored.isEmpty() || part.end() < 0) {
            sagas = List.of();
            delayedStarts = DelayedStarts.NONE;
        } else {
            try (var broker = context.links().consuming().openForJournal()) {
                sagas = restored.inspect(broker.connection(), lost, part.end());
                delayedStarts = DelayedStarts.find(context, broker.connection(), lost, part.end(), sagas);
            }
        }
        waiting = gap.awaitsOperator() ? waitingMessages(context, subscribers) : Map.of();
        wasQueued = !Sql.select(context.database(), WAS_QUEUED, it -> true, auditPrefix(gap))
                .isEmpty();
    }

    private static String auditPrefix(OpenGap gap) {
        return "gap %s after a restore to ".formatted(gap.id());
    }

    String auditTarget() {
        return auditPrefix(gap) + lost.snapshot();
    }

    private static void requireRestore(
            RecoveryContext context, GapWatch watch, MarkerRow row, OpenGap gap, List<Subscriber> subscribers)
            throws IOException {
        if (gap.cause() == Gap.Cause.SHARED_QUEUE || !gap.isUndone()) {
            throw new IllegalStateException(
                    "The gap is not that of a restore: " + gap.cause().description());
        }
        if (row.written().isEmpty()) {
            throw new IllegalStateException(
                    "The database is new, and not a backup of the running service. Put the backup in place first");
        }
        if (gap.approvedBy() != null) {
            throw new IllegalStateException(
                    "%s has approved the recovery of the whole gap, which is in progress".formatted(gap.approvedBy()));
        }
        if (!watch.canResolve(gap)
                || subscribers.stream()
                        .anyMatch(it -> Programs.isSaga(it.handler())
                                && !context.subscribers().contains(it))) {
            throw new IllegalStateException("This instance lacks a saga, or uses the old broker. Use another one");
        }
        if (gap.awaitsOperator() && context.isConsumed(Set.copyOf(ownQueues(context, subscribers)))) {
            throw new IllegalStateException("The service's queues have a consumer. Unless another recovery is running,"
                    + " stop the instances that use the old database. A second database, such as that of staging,"
                    + " needs its own virtual host");
        }
    }

    /** The old database was replaced before its next marker, and the restored one can work before it notices the gap. */
    private static Instant lostUntil(MarkerRow row, OpenGap gap, Duration interval) {
        UUID last = row.foreignMarker();
        return last == null || last.version() != 7
                ? gap.noticedAt()
                : Collections.min(List.of(gap.noticedAt(), Marker.timeOf(last).plus(interval.multipliedBy(2))));
    }

    /** The queues of existing exchanges have nothing that the journal keeps, so their messages stay where they are. */
    private static List<String> ownQueues(RecoveryContext context, List<Subscriber> subscribers) {
        return subscribers.stream()
                .map(Subscriber::queue)
                .filter(it -> it.equals(context.service().queue())
                        || it.startsWith(context.service().name() + ".handler."))
                .distinct()
                .toList();
    }

    private static Map<String, Long> waitingMessages(RecoveryContext context, List<Subscriber> subscribers)
            throws IOException {
        var counts = new TreeMap<String, Long>();
        Channel channel = ReconnectingConnection.channel(context.broker());
        try {
            for (String queue : ownQueues(context, subscribers)) {
                counts.put(queue, channel.messageCount(queue));
            }
        } finally {
            ReconnectingConnection.abort(channel);
        }
        counts.values().removeIf(it -> it == 0);
        return counts;
    }

    /** Returns a new comparison of the database, as it is now, with the journal as it was when the plan was made. */
    Comparison comparison() throws SQLException {
        var comparison = new Comparison(context, selection, part, marker);
        if (comparison.isPartial()) {
            throw new IllegalStateException("This instance has no handler, or lacks an erasure rule. Use another one");
        }
        return comparison;
    }

    /** Returns whether nothing is unknown that an operator should repair before a deadline expires. */
    boolean isComplete(Tally events) {
        Coverage coverage = events.coverage(context.service());
        return sagas.isEmpty() && (coverage == Coverage.NO_KNOWN_LIMIT || coverage == Coverage.NOT_NEEDED);
    }

    /** @param findings what only the recovery itself has found for the operator */
    RestoreReport report(Tally events, List<String> findings, boolean closesGap) {
        var actions = new ArrayList<String>();
        if (wasQueued) {
            actions.add("Wait for the events that an earlier call has delivered");
        } else {
            actions.addAll(repairs(events));
        }
        if (closesGap) {
            actions.add("Close the gap, which releases delayed events and deadlines");
        }
        return new RestoreReport(actions, forOperator(events, findings, closesGap), closesGap);
    }

    private List<String> repairs(Tally events) {
        var lines = new ArrayList<String>();
        sagas.stream()
                .filter(SagaReport::mustBeCancelled)
                .forEach(it -> lines.add("Cancel saga %s %s, which had failed".formatted(it.saga(), it.key())));
        delayedStarts
                .events()
                .keySet()
                .forEach(it -> lines.add("Park the delayed event %s, which had started a saga".formatted(it)));
        events.result()
                .deliveredByHandler()
                .forEach((handler, count) ->
                        lines.add("Deliver the missing events to %s: %s".formatted(handler, count)));
        waiting.forEach((queue, count) ->
                lines.add("Move the waiting messages of %s behind them, except duplicates and undone events: %s"
                        .formatted(queue, count)));
        if (gap.awaitsOperator()) {
            lines.add("Release the queues");
        }
        return lines;
    }

    private List<String> forOperator(Tally events, List<String> findings, boolean closesGap) {
        var lines = new ArrayList<>(findings);
        if (gap.hold() == OpenGap.Hold.NONE) {
            lines.add("The service has not held its queues, so check the effects of the messages that waited there");
        }
        Instant latest = lastUsed.plus(context.settings().interval()).plus(TOLERANCE);
        if (lastUsed.isAfter(Instant.EPOCH) && lost.snapshot().isAfter(latest)) {
            lines.add("Check the snapshot's time, because the service last used this data at about " + lastUsed);
        }
        sagas.forEach(it -> lines.add("Compare saga %s %s (%s) with its participants, who have received %s"
                .formatted(it.saga(), it.key(), it.status(), it.commands())));
        if (!delayedStarts.events().isEmpty()) {
            lines.add("Redrive or discard the dead letters of the parked delayed events");
        }
        lines.addAll(events.result().warnings());
        if (!closesGap) {
            lines.add("Then dismiss the gap %s, and do not recover it".formatted(gap.id()));
        }
        return lines;
    }
}
