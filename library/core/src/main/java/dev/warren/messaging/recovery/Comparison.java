package dev.warren.messaging.recovery;

import com.rabbitmq.client.Connection;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.erasure.Erasures;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Replays;
import dev.warren.messaging.instances.Declared;
import dev.warren.messaging.instances.Peers;
import dev.warren.messaging.journal.JournalScan;
import dev.warren.messaging.ordering.Predecessors;
import dev.warren.messaging.ordering.ReplayOrder;
import dev.warren.messaging.outbox.WireProperties;
import dev.warren.messaging.recovery.Tally.Skipped;
import dev.warren.messaging.topology.Definitions;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares a part of the journal with what the database accounts for, in batches. Use each object once. */
final class Comparison {

    private static final int BATCH = 2_000;
    private static final int BATCH_BYTES = 4 << 20;

    /** A relay publishes an event again within seconds. The inbox skips the rare duplicate that comes later. */
    private static final int REMEMBERED = 50_000;

    /** The UUID version of the ids of sagas' commands. */
    private static final int SAGA_COMMAND = 8;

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
    private final MarkerRow row;
    private final OpenGap gap;
    private final Peers peers;
    private final JournalPart part;
    private final @Nullable Marker marker;
    private final Set<String> unseenTypes = new TreeSet<>();
    private final Privacy privacy;
    private final EventMessages<?> messages;
    private final Subscriptions stored;
    private final KnownEvents known;
    private final Map<String, List<Subscriber>> byType;
    private final Map<Subscriber, Instant> since = new HashMap<>();
    private final Map<UUID, Instant> erasedInJournal = new HashMap<>();
    private final LinkedHashSet<UUID> reported = new LinkedHashSet<>();
    private final @Nullable UndoneWork undone;
    private final @Nullable RecoveryPeriod period;
    private final @Nullable ReplayOrder order;
    private final List<Subscriber> running;
    private final Tally tally = new Tally();

    /**
     * @param marker the last one that this instance has sent, or null
     * @param period what an operator has stated, or null for the gap's period
     */
    Comparison(
            RecoveryContext context,
            MarkerRow row,
            JournalPart part,
            @Nullable Marker marker,
            @Nullable RecoveryPeriod period)
            throws SQLException {
        this.period = period;
        this.marker = marker;
        gap = Objects.requireNonNull(row.gap());
        this.context = context;
        this.row = row;
        this.part = part;
        privacy = context.contract().privacy();
        messages = new EventMessages<>(context.service(), context.contract());
        stored = Sql.transact(
                context.database(),
                it -> Subscriptions.read(it, context.service().name()));
        known = new KnownEvents(context.service(), context.database());
        peers = Sql.transact(context.database(), context.instances()::read);
        Instant now = context.clock().instant();
        running = context.running(peers);
        var subscribers = new ArrayList<>(running);
        Instant seenSince = isRestart() ? row.completeUntil().plus(MarkerTable.MARGIN) : now.minus(context.memory());
        stored.otherThan(running, seenSince).forEach(it -> subscribers.add(it.subscriber(context.service())));
        byType = subscribers.stream().filter(gap::includes).collect(Collectors.groupingBy(Subscriber::type));
        order = period == null ? null : new ReplayOrder(context.service(), context.database(), now);
        running.stream()
                .filter(it -> period == null ? gap.includes(it) : period.includes(it, null))
                .forEach(it -> unseenTypes.add(it.type()));
        unseenTypes.removeAll(context.unjournalled());
        boolean consumesOwnEvents = !peers.lacking().isEmpty()
                || !Collections.disjoint(byType.keySet(), context.contract().types());
        undone = consumesOwnEvents && gap.isUndone() ? new UndoneWork(context, stored) : null;
        subscribers.forEach(it -> since.put(it, stored.since(it).orElse(now)));
    }

    /** The markers are equal then, so the database knows when each handler was added or removed. */
    private boolean isRestart() {
        return gap.cause() == Gap.Cause.DATABASE_RESTARTED;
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
        Limitations.describe(context, row, stored, peers, tally);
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
        if (!unseenTypes.isEmpty() && gap.broker() == null) {
            tally.unknown(
                    "The journal has no event of %s in this period. Either none was published, or it did not keep them"
                            .formatted(String.join(", ", unseenTypes)));
        }
        return true;
    }

    /** To be called if the journal has no entry from before the gap's period. */
    private void checkBeginning(long oldest) throws IOException {
        Instant added = since.values().stream().min(Comparator.naturalOrder()).orElse(Instant.EPOCH);
        Instant needed =
                period != null ? period.from() : Collections.max(List.of(row.completeUntil(), added, ignoredUntil()));
        var witnesses = new QueueWitnesses(context.broker(), context.service().name());
        if (oldest > 0) {
            tally.lacksPeriod(
                    "The journal has dropped its entries before offset %s, so older missing events are unknown"
                            .formatted(oldest));
        } else if (gap.broker() == null
                && !byType.isEmpty()
                && ((marker != null && marker.journalSince().isAfter(needed))
                        || witnesses.find(Set.of(Definitions.JOURNAL)).isEmpty())) {
            tally.lacksPeriod("The journal may have been deleted since %s, so events before its first entry are unknown"
                    .formatted(needed.truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    private boolean scan(Connection broker, long afterOffset, Sink sink)
            throws IOException, SQLException, InterruptedException {
        // The queues on the old broker say nothing about the journal of the new one.
        Instant complete = gap.broker() == null ? row.completeUntil() : Instant.EPOCH;
        Instant dismissed = period == null ? ignoredUntil().minus(MarkerTable.MARGIN) : complete;
        Instant start = Collections.max(List.of(complete, dismissed, Instant.EPOCH));
        readAhead(broker, start);
        long oldest = JournalScan.first(broker);
        var batch = new ArrayList<Candidate>();
        long bytes = 0;
        try (var scan = new JournalScan(broker, start, part.end())) {
            for (Delivery entry = scan.next(); entry != null; entry = scan.next()) {
                long offset = JournalScan.offset(entry);
                if (offset == oldest) {
                    checkBeginning(oldest);
                }
                // A later entry may follow the repair of a binding.
                Date published = entry.properties().getTimestamp();
                if (published == null || !published.toInstant().isAfter(gap.noticedAt())) {
                    unseenTypes.remove(entry.envelope().getRoutingKey());
                }
                // Entries that are already delivered can be the causes of later ones.
                if ((offset > afterOffset || undone != null) && batch.addAll(candidates(entry, tally))) {
                    bytes += entry.body().length;
                }
                if (batch.size() >= BATCH || bytes >= BATCH_BYTES || offset == afterOffset) {
                    Batch compared = compare(batch, offset);
                    if (offset > afterOffset && !sink.accept(compared)) {
                        return false;
                    }
                    batch.clear();
                    bytes = 0;
                }
            }
        }
        return part.end() <= afterOffset || sink.accept(compare(batch, part.end()));
    }

    private Instant ignoredUntil() {
        return Objects.requireNonNullElse(row.ignoredUntil(), Instant.EPOCH);
    }

    /** Finds the later entries that decide about earlier ones: erasures, which a restore undoes too, and successors. */
    private void readAhead(Connection broker, Instant start) throws IOException, SQLException, InterruptedException {
        if (privacy.erasedBy().isEmpty() && order == null) {
            return;
        }
        try (var scan = new JournalScan(broker, start, part.end())) {
            for (Delivery entry = scan.next(); entry != null; entry = scan.next()) {
                if (order != null && Predecessors.areNamed(entry.properties())) {
                    for (Candidate it : candidates(entry, new Tally())) {
                        order.read(it.subscriber().recipient(), it.id(), entry.properties());
                    }
                }
                if (privacy.endsWith(entry.envelope().getRoutingKey())) {
                    Instant time = Objects.requireNonNullElse(Candidate.statedTime(entry), Instant.MAX);
                    Candidate.subject(entry)
                            .ifPresent(it -> erasedInJournal.merge(it, time, BinaryOperator.maxBy(Instant::compareTo)));
                }
            }
        }
    }

    /** The routing key decides, as it does for the bindings of the queues. */
    private List<Candidate> candidates(Delivery entry, Tally unreadable) {
        var subscribers = byType.get(entry.envelope().getRoutingKey());
        boolean isIgnored = Replays.run(entry.properties()).isPresent()
                && !context.service().catchesUp();
        if (subscribers == null || isIgnored) {
            return List.of();
        }
        Delivery identified = messages.identified(entry);
        UUID id = Candidate.uuid(identified.properties().getMessageId()).orElse(null);
        if (id == null) {
            subscribers.forEach(it -> unreadable.skipped(it, Skipped.UNREADABLE));
            return List.of();
        }
        return subscribers.stream()
                .map(it -> new Candidate(it, id, it.recipient().inboxId(id), identified))
                .toList();
    }

    private boolean isErased(Candidate event, Map<UUID, Instant> erasures) {
        UUID person = person(event).orElse(null);
        Instant time = person == null ? null : erasures.get(person);
        return person != null
                && time != null
                && new Erasures(privacy)
                        .covers(
                                person,
                                time,
                                event.subscriber().type(),
                                WireProperties.write(event.entry().properties()),
                                event.entry().body());
    }

    private Batch compare(List<Candidate> candidates, long offset) throws SQLException {
        List<Candidate> absent = known.remove(candidates);
        Map<UUID, Instant> erased =
                known.erased(absent.stream().flatMap(it -> person(it).stream()).toList());
        if (undone != null) {
            undone.read(candidates, absent);
        }
        var batch = new Batch(new ArrayList<>(), new ArrayList<>(), offset);
        for (Candidate it : absent) {
            Instant time = it.time();
            if (!isInPeriod(it, time) || !isFirstCopy(it)) {
                continue;
            }
            Skipped reason = time == null ? Skipped.UNREADABLE : reasonToSkip(it, time, erased);
            if (reason == null) {
                addMissing(it, Objects.requireNonNull(time), batch);
                continue;
            }
            tally.skipped(it.subscriber(), reason);
            // A saga sends its command again with the same id, which must not look handled.
            if (reason == Skipped.UNDONE && period == null && it.id().version() != SAGA_COMMAND) {
                batch.omitted().add(it);
                tally.undoneQueues().add(it.subscriber().queue());
            } else if (reason == Skipped.ERASED) {
                batch.omitted().add(it);
            }
        }
        return batch;
    }

    private @Nullable Skipped reasonToSkip(Candidate event, Instant time, Map<UUID, Instant> erased)
            throws SQLException {
        var properties = event.entry().properties();
        if (period == null && !wasSubscribed(event, time)) {
            return Skipped.NOT_SUBSCRIBED;
        } else if (time.isBefore(context.clock().instant().minus(context.memory()))) {
            return Skipped.FORGOTTEN;
        } else if (Replays.run(properties).isPresent()) {
            // Sagas and deciders with effects ignore these without an inbox row.
            return Skipped.REPLAYED;
        } else if (isErased(event, erased) || isErased(event, erasedInJournal)) {
            return Skipped.ERASED;
        } else if (undone != null
                && (period == null ? undone.isUndone(event, time, gap.noticedAt()) : undone.isUnproven(event, time))) {
            return Skipped.UNDONE;
        } else if (!running.contains(event.subscriber())) {
            return Skipped.NOT_RUNNING;
        }
        boolean isLate = order != null && order.isTooLate(event.subscriber().recipient(), event.id(), properties);
        return isLate ? Skipped.OUT_OF_ORDER : null;
    }

    private void addMissing(Candidate event, Instant time, Batch batch) {
        if (!wasSubscribed(event, time) || !time.isAfter(ignoredUntil())) {
            String warning =
                    "%s also gets events that were dismissed, or are from before it was added or returned (%s)";
            tally.warnings()
                    .add(warning.formatted(event.subscriber().recipient().label(), since.get(event.subscriber())));
        }
        if (undone != null && event.isPublishedBy(context.service())) {
            tally.warnings()
                    .add(("The service has published missing events of type %s itself. If its database was restored,"
                                    + " those from after the backup describe lost work")
                            .formatted(event.subscriber().type()));
        }
        if (gap.isUndone()) {
            tally.warnings().addAll(context.warnings().apply(event.subscriber()));
        }
        tally.missing(event.subscriber(), event.inboxId(), time);
        batch.missing().add(event);
    }

    private boolean isInPeriod(Candidate event, @Nullable Instant time) {
        return period != null
                ? period.includes(event.subscriber(), time)
                : time == null || (time.isAfter(ignoredUntil()) && (!isRestart() || wasSubscribed(event, time)));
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

    private Optional<UUID> person(Candidate candidate) {
        String type = candidate.subscriber().type();
        return privacy.isImpersonal(type) || privacy.endsWith(type)
                ? Optional.empty()
                : Candidate.subject(candidate.entry());
    }
}
