package dev.warren.messaging.recovery;

import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Compares the marker on the broker with the one in the database, records a difference as a gap, and writes a new marker
 * to both. The database comes first, so after a crash it knows every marker that the broker can have. Thread-safe.
 */
final class MarkerExchange {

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
    private volatile @Nullable UUID brokerId;

    private record Result(Marker marker, MarkerRow row) {}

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
        if (ownMarker != null) {
            run();
        }
    }

    synchronized MarkerRow run() throws IOException, SQLException, InterruptedException {
        // An alarm blocks a connection that publishes, so the one that acknowledges must not be used.
        Link link = context.links().publishing();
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
            Result result = record(found, watched, isDrained());
            queue.replace(result.marker());
            brokerId = result.marker().broker();
            if (createWitnesses(witnessed, watched) || found == null) {
                // From now on, their absence means that the broker has lost them.
                Sql.transact(context.database(), transaction -> {
                    context.table().lock(transaction);
                    Subscriptions.register(transaction, service, context.subscribers(), startedAt, watched);
                    context.table().confirmMarker(transaction, result.marker().id());
                    return watched;
                });
            }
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

    private Result record(@Nullable Marker found, Set<String> watched, boolean isDrained) throws SQLException {
        UUID next = UUID.randomUUID();
        UUID onBroker = found == null ? null : found.id();
        MarkerTable table = context.table();
        Result result = Sql.transact(context.database(), transaction -> {
            MarkerRow row = table.lock(transaction);
            var stored = Subscriptions.read(transaction, service);
            Set<String> lost = stored.lost(context.subscribers(), queuesToCheck(), watched);
            var seen = new MarkerRow.Observation(onBroker, ownMarker, isNewBroker, !lost.isEmpty());
            var finding = row.diagnose(seen, context.service());
            var marker = new Marker(next, found == null ? newBrokerId(row) : found.broker(), consumed(found, stored));
            Subscriptions.register(transaction, service, context.subscribers(), startedAt, watched);
            table.advance(
                    transaction, next, onBroker, isDrained && finding.isEmpty() && !stored.hasOtherHandlers(context));
            if (finding.isPresent()) {
                // New tables do not know how far the service had come.
                Instant since = row.written().isEmpty() ? Instant.EPOCH : row.completeUntil();
                table.open(transaction, row, finding.get(), since, marker.broker(), lost);
                if (finding.get().isUndone() && ownMarker == null && row.gap() == null) {
                    // This instance has consumed since its start, and that work follows the restore.
                    table.setNoticedAt(transaction, startedAt);
                }
                if (finding.get().cause() != null) {
                    context.parkRedriven(transaction);
                }
            }
            return new Result(marker, table.find(transaction).orElseThrow());
        });
        ownMarker = next;
        earlierQueues = Set.of();
        isNewBroker = false;
        return result;
    }

    /** An earlier attempt may have opened the gap and then failed to send its marker. */
    private static UUID newBrokerId(MarkerRow row) {
        return Optional.ofNullable(row.gap())
                .filter(gap -> row.confirmed() == null)
                .map(MarkerRow.OpenGap::broker)
                .orElseGet(UUID::randomUUID);
    }

    /** An instance without handlers keeps what the others have written about theirs. */
    private List<Marker.Consumed> consumed(@Nullable Marker found, Subscriptions stored) {
        if (found != null && context.subscribers().isEmpty()) {
            return found.consumed();
        }
        return context.subscribers().stream()
                .map(it -> new Marker.Consumed(
                        it.queue(), it.type(), stored.since(it).orElse(startedAt)))
                .toList();
    }

    /** Returns whether this instance's broker has the journal in which the gap's events are. */
    boolean canResolve(MarkerRow.OpenGap gap) {
        return gap.broker() == null || gap.broker().equals(brokerId);
    }

    /** Adds the new ones to the set, and returns whether there are any. */
    private boolean createWitnesses(QueueWitnesses witnessed, Set<String> watched) throws IOException {
        boolean hasCreated = false;
        for (String queue : context.queues()) {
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
