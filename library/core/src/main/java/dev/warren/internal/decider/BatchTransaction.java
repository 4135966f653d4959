package dev.warren.internal.decider;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.consume.CrashCounters;
import dev.warren.internal.consume.ErasedDeliveries;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.FailPoint;
import dev.warren.internal.support.Privacy;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One batch, one transaction: inbox, states and outbox change together or not at all. Events and effects are handed over
 * once it is committed. Only on the decider's thread.
 */
record BatchTransaction<K extends Comparable<K>, S, I, F>(
        DeciderService<?, K, S, I, F> service,
        EventMessages<?> messages,
        Database database,
        Machine machine,
        Outgoing relay,
        Deadlines<I, S> deadlines,
        Optional<EffectRunner<I, F>> effects,
        Outcomes<I, S> outcomes,
        DeadlineWatch<S, I> watch) {
    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    /** So many inputs are decided together without asking for their size, which may cost a query. */
    static final int SMALL_BATCH = 16;

    /** As rows, objects and events, the states of a batch take about six times their stored size. */
    private static final long MOST_BYTES = 2_000_000;

    /** @param room how many deadlines that have passed by now may join the batch */
    void commit(List<BatchInput<I, S>> batch, int room, Instant now) throws SQLException {
        if (batch.isEmpty() && room == 0) {
            return;
        }
        Fold<K, S, I, F> fold = null;
        Span span = committing(batch);
        try {
            fold = database.run(service.states(), transaction -> store(transaction, batch, room, now));
            span.end();
        } finally {
            if (fold == null) {
                Tracing.fail(span, "rolled back");
            }
        }
        FailPoint.AFTER_COMMIT.reached();
        if (fold.hasDeadlines()) {
            FailPoint.AFTER_DEADLINE_COMMIT.reached();
        }
        handOver(fold, batch);
    }

    Fold<K, S, I, F> store(Connection transaction, List<BatchInput<I, S>> batch, int room, Instant now)
            throws SQLException {
        var states = service.states();
        // First, or a retry in this batch would be in the inbox and release its deadline although it fails again.
        List<BatchInput<I, S>> due = room > 0 ? deadlines.find(transaction, now, room) : List.of();
        var fresh = database.inbox().deferInsert(transaction, inboxIds(batch), now);
        var items =
                new ArrayList<>(states.isPipelined() ? batch : withoutDuplicates(batch, fresh.get(), duplicate -> {}));
        items.addAll(due);
        var inputs = items.stream().map(BatchInput::input).toList();
        // Otherwise a new inbox row has started the lease. Asking would cost a pipelined batch a round trip.
        if (!inputs.isEmpty() && (states.isPipelined() || fresh.get().isEmpty())) {
            TransactionLease.begin(transaction);
        }
        if (inputs.size() > SMALL_BATCH && states.bytes(transaction, inputs) > MOST_BYTES) {
            throw new BatchTooLargeException();
        }
        var loaded = inputs.isEmpty() ? Map.<K, S>of() : states.load(transaction, inputs);
        var fold = new Fold<>(service.decider(), messages, loaded, now);
        var undecided = withoutDuplicates(batch, fresh.get(), fold::addDuplicate);
        Map<UUID, IncomingEvent> overtaken = overtakenStarts(transaction, undecided);
        fold.overtaken.addAll(overtaken.keySet());
        if (undecided.stream().anyMatch(OrderedBatch::isOrdered)) {
            new OrderedBatch<>(transaction, fold, now).addAll(service.participant(), undecided);
        } else {
            undecided.forEach(fold::add);
        }
        due.forEach(fold::add);
        for (IncomingEvent start : overtaken.values()) {
            // One that is held is checked again when its turn has come.
            if (fold.isHandled(start.inboxId())) {
                new ErasedDeliveries(service.contract().privacy()).audit(transaction, start, now);
            }
        }
        database.inbox().remove(transaction, fold.unhandled);
        if (!fold.changes().isEmpty()) {
            states.save(transaction, fold.changes());
        }
        if (!fold.occurrences.isEmpty()) {
            states.record(transaction, fold.occurrences);
        }
        database.outbox().insert(transaction, fold.out, now);
        for (var tenant : fold.erased.entrySet()) {
            new Erasures(service.contract().privacy())
                    .erasePublished(transaction, tenant.getValue(), tenant.getKey(), now);
        }
        FailPoint.BEFORE_COMMIT.reached();
        if (fold.hasDeadlines()) {
            FailPoint.BEFORE_DEADLINE_COMMIT.reached();
        }
        return fold;
    }

    /** Returns the events that would start a saga for an erased person, by inbox id. Any other may be a reply. */
    private Map<UUID, IncomingEvent> overtakenStarts(Connection transaction, List<BatchInput<I, S>> items)
            throws SQLException {
        Privacy privacy = service.contract().privacy();
        if (privacy.erasedBy().isEmpty()) {
            return Map.of();
        }
        var starts = new HashMap<UUID, IncomingEvent>();
        for (var item : items) {
            if (item instanceof BatchInput.Event<I, S> event) {
                String handler = event.incoming().route().recipient().name();
                if (handler != null
                        && privacy.scope().startsSaga(handler, event.received().type())
                        && new ErasedDeliveries(privacy).includes(transaction, event.incoming())) {
                    starts.put(event.inboxId(), event.incoming());
                }
            }
        }
        return starts;
    }

    private List<UUID> inboxIds(List<BatchInput<I, S>> batch) {
        var ids = new ArrayList<UUID>();
        for (var item : batch) {
            if (item instanceof BatchInput.Event<I, S> event) {
                ids.add(event.inboxId());
            }
        }
        return ids;
    }

    /** The batch without the events whose effect is committed already. */
    private List<BatchInput<I, S>> withoutDuplicates(
            List<BatchInput<I, S>> batch, Set<UUID> fresh, Consumer<IncomingEvent> duplicates) {
        var others = new ArrayList<BatchInput<I, S>>();
        for (var item : batch) {
            if (item instanceof BatchInput.Event<I, S> event && !fresh.contains(event.inboxId())) {
                duplicates.accept(event.incoming());
            } else {
                others.add(item);
            }
        }
        return others;
    }

    /** It is committed: whatever fails here must not have the batch decided again. */
    private void handOver(Fold<K, S, I, F> fold, List<BatchInput<I, S>> batch) {
        try {
            if (!fold.out.isEmpty()) {
                relay.send(fold.out);
            }
            effects.ifPresent(runner -> fold.effects.forEach(runner::start));
            Instant committed = machine.now();
            outcomes.report(fold, batch.size());
            fold.failedDeadlines().forEach(deadline -> deadlines.passOver(deadline, committed));
            if (!batch.isEmpty()) {
                watch.decided(fold.changes(), committed);
            }
            service.states().committed(fold.changes());
        } catch (RuntimeException e) {
            log.error(
                    "A post-commit callback failed; the batch itself was committed. Its events will be sent, but its"
                            + " effects may not have started and its commands may get no response. Fix the cause, and"
                            + " check the states that wait for an effect",
                    e);
        }
        fold.settlements.forEach(it -> it.getKey().settle(it.getValue()));
    }

    /** A child of its first message's span and linked to all, as far as they are recorded. */
    private Span committing(List<BatchInput<I, S>> batch) {
        String queue = service.participant().queue();
        Span span = Span.getInvalid();
        int delivered = 0;
        for (var item : batch) {
            delivered += item.delivered().isPresent() ? 1 : 0;
            if (item.span().isRecording()) {
                span = span.isRecording()
                        ? span
                        : machine.tracing().begin(SpanKind.INTERNAL, "commit " + queue, item.trace());
                span.addLink(item.trace());
            }
        }
        span.setAttribute("messaging.destination.name", queue);
        span.setAttribute("messaging.batch.message_count", delivered);
        return span;
    }

    static boolean isSuspect(BatchInput<?, ?> item) {
        return item.delivered().filter(CrashCounters::isSuspect).isPresent();
    }

    /** Counts an attempt for an event that came back very often, and returns false if it has had enough of them. */
    boolean mayBeTried(BatchInput<I, S> item, Instant now) throws SQLException {
        return !(item instanceof BatchInput.Event<I, S> event && isSuspect(event))
                || database.run(connection -> database.suspects().mayBeTried(connection, event.inboxId(), now));
    }

    /** Clears the crash counter of an event that was decided. */
    void clear(BatchInput<I, S> item) {
        if (item instanceof BatchInput.Event<I, S> event && isSuspect(event)) {
            try {
                database.run(connection -> {
                    database.suspects().clear(connection, event.inboxId());
                    return event;
                });
            } catch (SQLException e) {
                log.debug("Could not clear the crash counter of a message: {}", Failures.reason(e));
            }
        }
    }
}
