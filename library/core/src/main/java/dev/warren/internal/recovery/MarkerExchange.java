package dev.warren.internal.recovery;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.publish.OutboxTable;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Compares the marker on the broker with the one in the database, records a difference as a gap, and writes a new marker
 * to both, unless the {@link Takeover} must wait. The database comes first, so after a crash it knows every marker that
 * the broker can have. Thread-safe.
 */
final class MarkerExchange {

    private static final Set<String> JOURNAL = Set.of(Definitions.JOURNAL);

    private final RecoveryContext context;
    private final String service;
    private final Instant startedAt;

    /** The queues for which this instance has created a witness, or was refused one. */
    private final Map<String, Boolean> witnesses = new HashMap<>();

    /** Until the first exchange, the handlers' queues in the release that ran before. */
    private Set<String> earlierQueues = Set.of();

    private boolean isDeclared;
    private boolean isNewBroker;
    private @Nullable UUID ownMarker;
    private volatile @Nullable Marker latest;
    private volatile boolean isOwner;

    /** @param marker the one to send, or null if the broker keeps its own */
    private record Result(@Nullable Marker marker, MarkerRow row) {}

    MarkerExchange(RecoveryContext context) {
        this.context = context;
        service = context.service().name();
        startedAt = context.clock().instant();
    }

    /** Records the handlers before the broker is available, so that any backup of a running service has them. */
    synchronized MarkerRow register() throws SQLException {
        return Sql.transact(context.database(), transaction -> {
            MarkerRow row = context.table().lock(transaction);
            Subscriptions.register(transaction, service, context.subscribers(), startedAt, null);
            earlierQueues = Subscriptions.read(transaction, service).watchedQueues(context.subscribers());
            return row;
        });
    }

    /** Makes each earlier backup recognizable, even if the next start finds the same server. */
    synchronized void runBeforeStop() throws IOException, SQLException, InterruptedException {
        if (isOwner) {
            run(/* isHeld= */ false);
        }
    }

    /** @param isHeld whether this instance takes nothing from the queues at the moment */
    synchronized MarkerRow run(boolean isHeld) throws IOException, SQLException, InterruptedException {
        // An alarm blocks a connection that publishes, so the one that acknowledges must not be used.
        ReconnectingConnection link = context.links().publishing();
        var broker = link.current()
                .filter(it -> !link.isBlocked())
                .orElseThrow(() -> new IOException("the broker is unavailable or accepts no messages"));
        if (!isDeclared) {
            // It may be another broker, or the permissions may have changed.
            witnesses.clear();
            isNewBroker |= MarkerQueue.declare(broker, service);
        }
        isDeclared = false;
        try (var queue = MarkerQueue.open(broker, service)) {
            var witnessed = new QueueWitnesses(broker, service);
            Set<String> watched = witnessed.find(queuesToCheck());
            Marker found = queue.marker().orElse(null);
            Set<String> journal = witnessed.find(JOURNAL);
            Result result = record(found, watched, !journal.isEmpty(), isHeld);
            Marker marker = result.marker();
            if (marker == null) {
                isOwner = false;
                latest = found;
                isDeclared = true;
                return result.row();
            }
            queue.replace(marker);
            isOwner = true;

            if (createWitnesses(witnessed, context.queues(), watched) || found == null) {
                // From now on, their absence means that the broker has lost them.
                Sql.transact(context.database(), transaction -> {
                    context.table().lock(transaction);
                    Subscriptions.register(transaction, service, context.subscribers(), startedAt, watched);
                    context.table().set(transaction, "confirmed = ?", marker.id());
                    return watched;
                });
            }
            if (context.topology().declare() && context.topology().journal() && context.hasJournal()) {
                createWitnesses(witnessed, JOURNAL, journal);
            }
            latest = marker;
            isDeclared = true;
            return result.row();
        }
    }

    private Set<String> queuesToCheck() {
        var queues = new HashSet<>(context.queues());
        queues.addAll(earlierQueues);
        return queues;
    }

    private boolean isDrained() {
        try {
            return context.depths().values().stream().allMatch(it -> it == 0);
        } catch (IOException | ShutdownSignalException unknownDepth) {
            // A later comparison then reads more of the journal. The consumers report a missing queue.
            return false;
        }
    }

    /** A service that consumes nothing can neither lose events nor take those of another database. */
    private boolean isForeign(Marker found, MarkerRow row) {
        return !row.knows(found.id())
                && !row.isDisposable()
                && !(found.consumed().isEmpty() && context.service().consumes().isEmpty());
    }

    /** A restored database is still one if the marker is purged. */
    private MarkerRow endHoldIfSeparated(Connection transaction, MarkerRow row, @Nullable Marker found)
            throws SQLException {
        if (row.foreignMarker() == null
                || row.gap() == null
                || (found == null
                        ? !row.written().isEmpty() && row.gap().cause() != Gap.Cause.SHARED_QUEUE
                        : isForeign(found, row))) {
            return row;
        }
        context.table().apply(transaction, row.gap(), new GapRules.Separated());
        return context.table().lock(transaction);
    }

    /** A retry returns to the broker, where it can still be lost. */
    private boolean hasRetries(Connection transaction) throws SQLException {
        return !Sql.select(
                        transaction,
                        OutboxTable.ANY_COPY_SOON,
                        row -> true,
                        context.service().ownExchange())
                .isEmpty();
    }

    private Result record(@Nullable Marker found, Set<String> watched, boolean isSameJournal, boolean isHeld)
            throws IOException, SQLException {
        boolean isConsumed = found != null && !isOwner && context.isConsumed(found.queues());
        boolean isDrained = isDrained();
        UUID next =
                Generators.timeBasedEpochGenerator().construct(context.clock().millis());
        UUID onBroker = found == null ? null : found.id();
        MarkerTable table = context.table();
        Result result = Sql.transact(context.database(), transaction -> {
            MarkerRow row = endHoldIfSeparated(transaction, table.lock(transaction), found);
            if (ownMarker == null) {
                Subscriptions.noteReturns(transaction, service, context.subscribers(), startedAt);
                row = table.lock(transaction);
            }
            var stored = Subscriptions.read(transaction, service);
            Set<String> lost = stored.lost(context.subscribers(), queuesToCheck(), watched);
            // Only an operator knows whether such a handler was removed, or whether its instances were stopped.
            boolean isReturning = Subscriptions.hasReturned(transaction, service, lost, row.completeUntil());
            // An instance that joins a rolling move must not report the move again.
            boolean joins = found != null
                    && row.written().contains(found.id())
                    && row.gap() != null
                    && found.broker().equals(row.gap().broker());
            var seen = new MarkerRow.Observation(
                    onBroker, joins ? onBroker : ownMarker, isNewBroker, !lost.isEmpty(), !watched.isEmpty());
            var diagnosis = row.diagnose(seen, context.service()).orElse(null);
            Duration interval = context.settings().interval();
            // A copy knows the marker until the original writes its next one. After a restart, a running instance does.
            boolean mayBeCopy = isHeld && isConsumed && row.hasMoved() && !row.isDisposable();
            var takeover = found != null && isForeign(found, row)
                    ? Takeover.of(row, found, diagnosis, isOwner, isConsumed, interval)
                    : new Takeover(mayBeCopy ? null : diagnosis, /* holds= */ false, /* isAllowed= */ !mayBeCopy);
            var finding = takeover.finding();
            Instant now = context.now(transaction);
            Instant journalSince = found != null && isSameJournal
                    ? Collections.min(List.of(found.journalSince(), now))
                    : found == null && row.written().isEmpty() ? Instant.EPOCH : now;
            UUID broker = found == null ? newBrokerId(row) : found.broker();
            var marker = new Marker(next, broker, journalSince, consumed(found, stored));
            Subscriptions.register(transaction, service, context.subscribers(), startedAt, watched);
            Instant completeUntil = row.completeUntil();
            if (finding != null && row.written().isEmpty()) {
                // New tables do not know how far the service had come.
                completeUntil = Instant.EPOCH;
            } else if (finding == null
                    && takeover.isAllowed()
                    && row.gap() == null
                    && isDrained
                    && !hasRetries(transaction)
                    && !stored.isLeftToOthers(context)
                    && !context.hasStopped(context.instances().peers())) {
                completeUntil = now.minus(MarkerTable.MARGIN);
            }
            if (takeover.isAllowed()) {
                table.advance(transaction, row, marker, onBroker, completeUntil);
            } else {
                table.noteForeign(transaction, row, Objects.requireNonNull(found), completeUntil);
            }
            if (finding != null) {
                boolean isOnNewBroker = (found == null && row.confirmed() != null)
                        || finding.cause() == Gap.Cause.NEW_BROKER
                        || (finding.cause() == Gap.Cause.RESTORED
                                && row.gap() != null
                                && row.gap().broker() != null);

                var gap = new OpenGap(
                        UUID.randomUUID(),
                        finding.cause(),
                        // This instance may have worked since its start, and that work follows the restore.
                        finding.isUndone() && ownMarker == null && row.gap() == null ? startedAt : now,
                        finding.isUndone(),
                        isOnNewBroker ? broker : null,
                        finding.cause() == Gap.Cause.QUEUE_REPLACED && !finding.isUndone() ? lost : Set.of(),
                        null,
                        isReturning || finding.cause() == Gap.Cause.MARKER_LOST
                                ? OpenGap.NEEDS_APPROVAL
                                : OpenGap.NOT_STARTED,
                        takeover.holds() ? OpenGap.Hold.ALL : OpenGap.Hold.NONE);
                context.open(transaction, row, gap);
            }
            return new Result(
                    takeover.isAllowed() ? marker : null,
                    table.find(transaction).orElseThrow());
        });
        ownMarker = result.marker() == null ? ownMarker : next;
        earlierQueues = Set.of();
        isNewBroker = false;
        return result;
    }

    /** An earlier attempt may have opened the gap and then failed to send its marker. The id holds the time. */
    private UUID newBrokerId(MarkerRow row) {
        return Optional.ofNullable(row.gap())
                .filter(gap -> row.confirmed() == null)
                .map(OpenGap::broker)
                .orElseGet(() -> Generators.timeBasedEpochGenerator()
                        .construct(context.clock().millis()));
    }

    /** An instance without handlers keeps what the others have written about theirs. */
    private List<Marker.Consumed> consumed(@Nullable Marker found, Subscriptions stored) {
        if (found != null && context.subscribers().isEmpty()) {
            return found.consumed();
        }
        return context.running(context.instances().peers()).stream()
                .map(it -> new Marker.Consumed(
                        it.queue(), it.type(), stored.since(it).orElse(startedAt)))
                .toList();
    }

    /** Returns whether the last exchange has replaced the broker's marker. */
    boolean isOwner() {
        return isOwner;
    }

    /** Returns the marker that the last exchange has left on the broker, or null. */
    @Nullable
    Marker latest() {
        return latest;
    }

    /** Adds the new ones to the set, and returns whether there are any. */
    private boolean createWitnesses(QueueWitnesses witnessed, Set<String> queues, Set<String> watched)
            throws IOException {
        boolean hasCreated = false;
        for (String queue : queues) {
            Boolean isPermitted = witnesses.get(queue);
            // The first time also binds a witness that a crash has left unbound.
            if (isPermitted == null || (isPermitted && !watched.contains(queue))) {
                boolean exists = witnessed.create(queue);
                witnesses.put(queue, exists);
                hasCreated |= exists && watched.add(queue);
            }
        }
        return hasCreated;
    }
}
