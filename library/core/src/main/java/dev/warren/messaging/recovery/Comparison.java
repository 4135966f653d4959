package dev.warren.messaging.recovery;

import dev.warren.messaging.Privacy;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.erasure.Erasures;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Replays;
import dev.warren.messaging.instances.Declared;
import dev.warren.messaging.instances.Peers;
import dev.warren.messaging.journal.JournalScan;
import dev.warren.messaging.outbox.WireProperties;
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
    private final Set<String> unseenTypes;
    private final Privacy privacy;
    private final EventMessages<?> messages;
    private final Subscriptions stored;
    private final KnownEvents known;
    private final Map<String, List<Subscriber>> byType;
    private final Map<Subscriber, Instant> since = new HashMap<>();
    private final Map<UUID, Instant> erasedInJournal = new HashMap<>();
    private final LinkedHashSet<UUID> reported = new LinkedHashSet<>();
    private final @Nullable UndoneWork undone;
    private final Tally tally = new Tally();

    /** @param marker the last one that this instance has sent, or null */
    Comparison(RecoveryContext context, MarkerRow row, JournalPart part, @Nullable Marker marker) throws SQLException {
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
        List<Subscriber> subscribers = context.running(peers);
        byType = subscribers.stream().filter(gap::includes).collect(Collectors.groupingBy(Subscriber::type));
        unseenTypes = new TreeSet<>(byType.keySet());
        unseenTypes.removeAll(context.unjournalled());
        boolean consumesOwnEvents = !peers.lacking().isEmpty()
                || !Collections.disjoint(byType.keySet(), context.contract().types());
        undone = consumesOwnEvents && gap.isUndone() ? new UndoneWork(context, stored, gap.noticedAt()) : null;
        Instant now = context.clock().instant();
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
        } else if (!scan(afterOffset, sink)) {
            return false;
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
        Instant needed = Collections.max(List.of(row.completeUntil(), expectedSince()));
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

    private boolean scan(long afterOffset, Sink sink) throws IOException, SQLException, InterruptedException {
        // The queues on the old broker say nothing about the journal of the new one.
        Instant complete = gap.broker() == null ? row.completeUntil() : Instant.EPOCH;
        Instant start = Collections.max(List.of(complete, expectedSince().minus(MarkerTable.MARGIN)));
        findErasures(start);
        long oldest = JournalScan.first(context.broker());
        var batch = new ArrayList<Candidate>();
        long bytes = 0;
        try (var scan = new JournalScan(context.broker(), start, part.end())) {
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
                if ((offset > afterOffset || undone != null) && addCandidates(entry, batch)) {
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

    private Instant expectedSince() {
        Instant earliest =
                since.values().stream().min(Comparator.naturalOrder()).orElse(Instant.EPOCH);
        return Collections.max(List.of(earliest, ignoredUntil()));
    }

    private Instant ignoredUntil() {
        return Objects.requireNonNullElse(row.ignoredUntil(), Instant.EPOCH);
    }

    /** A restore also undoes erasures, and each follows the events that it concerns. */
    private void findErasures(Instant start) throws IOException, InterruptedException {
        if (privacy.erasedBy().isEmpty()) {
            return;
        }
        try (var scan = new JournalScan(context.broker(), start, part.end())) {
            for (Delivery entry = scan.next(); entry != null; entry = scan.next()) {
                if (privacy.endsWith(entry.envelope().getRoutingKey())) {
                    Instant time = Objects.requireNonNullElse(Candidate.statedTime(entry), Instant.MAX);
                    Candidate.subject(entry)
                            .ifPresent(it -> erasedInJournal.merge(it, time, BinaryOperator.maxBy(Instant::compareTo)));
                }
            }
        }
    }

    /** The routing key decides, as it does for the bindings of the queues. */
    private boolean addCandidates(Delivery entry, List<Candidate> batch) {
        var subscribers = byType.get(entry.envelope().getRoutingKey());
        boolean isIgnored = Replays.run(entry.properties()).isPresent()
                && !context.service().catchesUp();
        if (subscribers == null || isIgnored) {
            return false;
        }
        Delivery identified = messages.identified(entry);
        UUID id = Candidate.uuid(identified.properties().getMessageId()).orElse(null);
        if (id == null) {
            tally.skipped(Tally.Skipped.UNREADABLE);
            return false;
        }
        subscribers.forEach(it -> batch.add(new Candidate(it, id, it.recipient().inboxId(id), identified)));
        return true;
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
        Instant forgotten = context.clock().instant().minus(context.memory());
        var batch = new Batch(new ArrayList<>(), new ArrayList<>(), offset);
        for (Candidate it : absent) {
            Instant time = it.time();
            if ((time != null && !isExpected(it, time)) || !isFirstCopy(it)) {
                continue;
            }
            if (time == null) {
                tally.skipped(Tally.Skipped.UNREADABLE);
            } else if (time.isBefore(forgotten)) {
                tally.skipped(Tally.Skipped.FORGOTTEN);
            } else if (Replays.run(it.entry().properties()).isPresent()) {
                // Sagas and deciders with effects ignore these without an inbox row.
                tally.skipped(Tally.Skipped.REPLAYED);
            } else if (isErased(it, erased) || isErased(it, erasedInJournal)) {
                tally.skipped(Tally.Skipped.ERASED);
                batch.omitted().add(it);
            } else {
                addMissing(it, time, batch);
            }
        }
        return batch;
    }

    private void addMissing(Candidate event, Instant time, Batch batch) {
        if (undone != null && undone.isUndone(event, time)) {
            // A saga sends its command again with the same id, which must not look handled.
            if (event.id().version() != SAGA_COMMAND) {
                batch.omitted().add(event);
                tally.undone(event.subscriber());
            }
            return;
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
        tally.missing(event.subscriber(), time);
        batch.missing().add(event);
    }

    private boolean isExpected(Candidate candidate, Instant time) {
        return time.isAfter(ignoredUntil())
                && !time.isBefore(Objects.requireNonNull(since.get(candidate.subscriber())));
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
