package dev.warren.internal.recovery;

import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.ReplayOrder;
import dev.warren.internal.events.Replays;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Peers;
import dev.warren.internal.journal.JournalScan;
import dev.warren.internal.recovery.Tally.Skipped;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Compares the selected events of the journal with what the database accounts for, in batches. Use each object once. */
final class Comparison {

    /** A relay publishes an event again within seconds. The inbox skips the rare duplicate that comes later. */
    private static final int REMEMBERED = 50_000;

    /**
     * @param omitted events that the database lacks, but that would bring back a person's data or be published again
     * @param offset of the last entry that was compared
     */
    record Batch(List<Candidate> missing, List<Candidate> omitted, long offset) {}

    interface Sink {
        /** Returns whether the comparison is to continue. */
        boolean accept(Batch batch) throws SQLException, InterruptedException;
    }

    private final RecoveryContext context;
    private final Selection selection;
    private final Selection.Scope scope;
    private final JournalPart part;
    private final JournalScanner journal;
    private final @Nullable Marker marker;
    private final Peers peers;
    private final Subscriptions stored;
    private final List<Subscriber> running;
    private final Map<Subscriber, Instant> since = new HashMap<>();
    private final KnownEvents known;
    private final ErasedPersons erased;
    private final @Nullable UndoneWork undone;
    private final @Nullable ReplayOrder order;
    private final Set<String> unseenTypes = new TreeSet<>();
    private final LinkedHashSet<UUID> reported = new LinkedHashSet<>();
    private final Tally tally = new Tally();

    /** @param marker the last one that this instance has sent, or null */
    Comparison(RecoveryContext context, Selection selection, JournalPart part, @Nullable Marker marker)
            throws SQLException {
        this.context = context;
        this.selection = selection;
        this.part = part;
        this.marker = marker;
        scope = selection.scope();
        erased = new ErasedPersons(context.contract().privacy());
        stored = Sql.transact(
                context.database(),
                it -> Subscriptions.read(it, context.service().name()));
        known = new KnownEvents(context.service(), context.database());
        peers = Sql.transact(context.database(), context.instances()::read);
        Instant now = context.clock().instant();
        running = context.running(peers);
        var subscribers = new ArrayList<>(running);
        stored.otherThan(running, selection.handlersSince(now.minus(context.memory())))
                .forEach(it -> subscribers.add(it.subscriber(context.service())));
        journal = new JournalScanner(
                context, subscribers.stream().filter(selection::reads).toList(), scope.start(), part.end());
        order = selection.keepsOrder() ? new ReplayOrder(context.service(), context.database(), now) : null;
        running.stream().filter(selection::includes).forEach(it -> unseenTypes.add(it.type()));
        unseenTypes.removeAll(context.unjournalled());
        boolean consumesOwnEvents = !peers.lacking().isEmpty()
                || !Collections.disjoint(journal.types(), context.contract().types());
        undone = consumesOwnEvents && scope.repeatsWork() ? new UndoneWork(context, stored) : null;
        subscribers.forEach(it -> since.put(it, stored.since(it).orElse(now)));
    }

    /** Returns whether the gap must be left to other instances. Only those with the erasure rules may deliver. */
    boolean isPartial() {
        return stored.isLeftToOthers(context)
                || peers.lacking(Declared.Kind.ERASURE).findAny().isPresent();
    }

    /** Returns whether the comparison has left out a handler that may return. */
    boolean awaitsHandler() {
        return context.hasStopped(peers);
    }

    Tally count() throws IOException, SQLException, InterruptedException {
        run(-1, batch -> true);
        return tally;
    }

    Tally tally() {
        return tally;
    }

    /** Returns false if the sink has ended it. */
    boolean run(long afterOffset, Sink sink) throws IOException, SQLException, InterruptedException {
        Limitations.describe(context, scope, stored, peers, tally);
        if (!known.hasAllRetries()) {
            tally.unknown(
                    "More than %s retries are waiting, so some count as missing".formatted(KnownEvents.MOST_RETRIES));
        }
        if (part.problem() != null) {
            tally.lacksPeriod(part.problem());
            return true;
        }
        if (part.end() < 0) {
            checkBeginning(0);
        } else {
            try (var broker = context.links().consuming().openForJournal()) {
                if (!scan(broker.connection(), afterOffset, sink)) {
                    return false;
                }
            }
        }
        if (!unseenTypes.isEmpty() && !scope.isOtherBroker()) {
            tally.unknown(
                    "The journal has no event of %s in this period. Either none was published, or it did not keep them"
                            .formatted(String.join(", ", unseenTypes)));
        }
        return true;
    }

    /** To be called if the journal has no entry from before the selected period. */
    private void checkBeginning(long oldest) throws IOException {
        Instant added = since.values().stream().min(Comparator.naturalOrder()).orElse(Instant.EPOCH);
        Instant needed = selection.neededSince(added);
        var witnesses = new QueueWitnesses(context.broker(), context.service().name());
        if (oldest > 0) {
            tally.lacksPeriod(
                    "The journal has dropped its entries before offset %s, so older missing events are unknown"
                            .formatted(oldest));
        } else if (!scope.isOtherBroker()
                && !journal.types().isEmpty()
                && ((marker != null && marker.journalSince().isAfter(needed))
                        || witnesses.find(Set.of(Definitions.JOURNAL)).isEmpty())) {
            tally.lacksPeriod("The journal may have been deleted since %s, so events before its first entry are unknown"
                    .formatted(needed.truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    private boolean scan(Connection broker, long afterOffset, Sink sink)
            throws IOException, SQLException, InterruptedException {
        if (erased.arePossible() || order != null) {
            journal.read(broker, this::readAhead);
        }
        long oldest = JournalScan.first(broker);
        return journal.readBatches(
                broker, afterOffset, entry -> events(entry, oldest, afterOffset), (events, offset) -> {
                    Batch compared = compare(events, offset);
                    return offset <= afterOffset || sink.accept(compared);
                });
    }

    /** Finds the later entries that decide about earlier ones: erasures, and the successors of ordered events. */
    private void readAhead(Delivery entry) throws SQLException {
        if (order != null && Predecessors.areNamed(entry.properties())) {
            for (Candidate it : journal.candidates(entry, countedLater -> {})) {
                order.read(it.subscriber().recipient(), it.id(), entry.properties());
            }
        }
        erased.readAhead(entry);
    }

    private List<Candidate> events(Delivery entry, long oldest, long afterOffset) throws IOException {
        long offset = JournalScan.offset(entry);
        if (offset == oldest) {
            checkBeginning(oldest);
        }
        // A later entry may follow the repair of a binding.
        Date published = entry.properties().getTimestamp();
        if (published == null || !published.toInstant().isAfter(scope.end())) {
            unseenTypes.remove(entry.envelope().getRoutingKey());
        }
        // Entries that are already delivered can be the causes of later ones.
        return offset > afterOffset || undone != null
                ? journal.candidates(entry, it -> tally.skipped(it, Skipped.UNREADABLE))
                : List.of();
    }

    private Batch compare(List<Candidate> candidates, long offset) throws SQLException {
        List<Candidate> absent = known.remove(candidates);
        erased.read(known, absent);
        if (undone != null) {
            undone.read(candidates, absent);
        }
        var batch = new Batch(new ArrayList<>(), new ArrayList<>(), offset);
        for (Candidate it : absent) {
            Instant time = it.time();
            if (!isSelected(it, time) || !isFirstCopy(it)) {
                continue;
            }
            Skipped reason = time == null ? Skipped.UNREADABLE : reasonToSkip(it, time);
            if (reason == null) {
                addMissing(it, Objects.requireNonNull(time), batch);
                continue;
            }
            tally.skipped(it.subscriber(), reason);
            if (reason == Skipped.UNDONE && selection.marksUndone(it)) {
                batch.omitted().add(it);
                tally.undoneQueues().add(it.subscriber().queue());
            } else if (reason == Skipped.ERASED) {
                batch.omitted().add(it);
            }
        }
        return batch;
    }

    private @Nullable Skipped reasonToSkip(Candidate event, Instant time) throws SQLException {
        var properties = event.entry().properties();
        if (!selection.deliversUnsubscribed() && !wasSubscribed(event, time)) {
            return Skipped.NOT_SUBSCRIBED;
        } else if (time.isBefore(context.clock().instant().minus(context.memory()))) {
            return Skipped.FORGOTTEN;
        } else if (Replays.run(properties).isPresent()) {
            // Sagas and deciders with effects ignore these without an inbox row.
            return Skipped.REPLAYED;
        } else if (erased.covers(event)) {
            return Skipped.ERASED;
        } else if (undone != null && selection.isUndone(undone, event, time)) {
            return Skipped.UNDONE;
        } else if (!running.contains(event.subscriber())) {
            return Skipped.NOT_RUNNING;
        }
        boolean isLate = order != null && order.isTooLate(event.subscriber().recipient(), event.id(), properties);
        return isLate ? Skipped.OUT_OF_ORDER : null;
    }

    private void addMissing(Candidate event, Instant time, Batch batch) {
        if (!wasSubscribed(event, time) || !time.isAfter(scope.dismissedUntil())) {
            String warning =
                    "%s also gets events that were dismissed, or are from before it was added or returned (%s)";
            tally.warnings()
                    .add(warning.formatted(event.subscriber().recipient().label(), since.get(event.subscriber())));
        }
        if (selection instanceof GapSelection gap && gap.lost() != null) {
            // No service can read another's marker, so Warren does not know whether the publisher was restored too.
            if (!event.isPublishedBy(context.service())) {
                String warning = "The events from %s count as valid. If that service was restored too, those from after"
                        + " its backup describe lost work, so recover periods instead";
                event.source().ifPresent(it -> tally.warnings().add(warning.formatted(it)));
            }
        } else if (undone != null && event.isPublishedBy(context.service())) {
            tally.warnings()
                    .add(("The service has published missing events of type %s itself. If its database was restored,"
                                    + " those from after the backup describe lost work")
                            .formatted(event.subscriber().type()));
        }
        if (scope.repeatsWork()) {
            tally.warnings().addAll(context.warnings().apply(event.subscriber()));
        }
        tally.missing(event.subscriber(), event.inboxId(), time);
        batch.missing().add(event);
    }

    private boolean isSelected(Candidate event, @Nullable Instant time) {
        return selection.includes(event.subscriber())
                && (time == null || selection.includes(time, wasSubscribed(event, time)));
    }

    private boolean wasSubscribed(Candidate event, Instant time) {
        return !time.isBefore(Objects.requireNonNull(since.get(event.subscriber())));
    }

    private boolean isFirstCopy(Candidate candidate) {
        if (reported.size() >= REMEMBERED) {
            reported.removeFirst();
        }
        return reported.add(candidate.inboxId());
    }
}
