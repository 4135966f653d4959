package dev.warren.messaging.batch;

import dev.warren.messaging.FailPoint;
import dev.warren.messaging.batch.BatchLoop.Surroundings;
import dev.warren.messaging.batch.ServiceRuntime.Service;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.effects.EffectRunner;
import dev.warren.messaging.erasure.Erasures;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.inbox.Suspects;
import dev.warren.messaging.retry.FailedMessages.Failure;
import dev.warren.messaging.tracing.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One batch, one transaction: inbox, states and outbox change together or not at all. What the broker has confirmed meanwhile leaves the outbox
 * with it; what was said and asked is handed over once it is committed. Only on the writing thread.
 *
 * @param deletion when they leave: a statement for each batch would only hold up what has arrived
 */
record BatchTransaction<K extends Comparable<K>, S, I, F>(
        Service<?, K, S, I, F> service,
        EventMessages<?> messages,
        Surroundings surroundings,
        Deadlines<I, S> deadlines,
        Optional<EffectRunner<I, F>> effects,
        Outcomes<I, S> outcomes,
        Housekeeping<S, I> housekeeping,
        Every deletion) {

    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    /** @param room how many deadlines that have passed by now may join the batch */
    void commit(List<Arrival<I, S>> batch, int room, Instant now) throws SQLException {
        var confirmed =
                batch.isEmpty() || deletion.isDue(now) ? surroundings.outgoing().takeConfirmed() : List.<UUID>of();
        commit(batch, room, now, confirmed);
    }

    /** Leaves the outbox cleanup to the next batch, so that its failure is not blamed on the arrival. */
    void commitAlone(Arrival<I, S> arrival, Instant now) throws SQLException {
        commit(List.of(arrival), 0, now, List.of());
    }

    private void commit(List<Arrival<I, S>> batch, int room, Instant now, List<UUID> confirmed) throws SQLException {
        if (batch.isEmpty() && confirmed.isEmpty() && room == 0) {
            return;
        }
        Fold<K, S, I, F> fold = null;
        Span span = committing(batch);
        try {
            fold = database().run(service.states(), transaction -> {
                database().outbox().delete(transaction, confirmed);
                return store(transaction, batch, room, now);
            });
            span.end();
        } finally {
            if (fold == null) {
                surroundings.outgoing().putBack(confirmed);
                Tracing.fail(span, "rolled back");
            }
        }
        FailPoint.AFTER_COMMIT.reached();
        if (fold.hasDeadlines()) {
            FailPoint.AFTER_DEADLINE_COMMIT.reached();
        }
        surroundings.outgoing().forget(confirmed);
        handOver(fold, batch);
    }

    Fold<K, S, I, F> store(Connection transaction, List<Arrival<I, S>> batch, int room, Instant now)
            throws SQLException {
        var states = service.states();
        var fresh = database().inbox().deferInsert(transaction, inboxIds(batch), now);
        var arrivals = new ArrayList<>(states.isPipelined() ? batch : withoutDuplicates(batch, fresh.get()));
        if (room > 0) {
            arrivals.addAll(deadlines.find(transaction, now, room));
        }
        var inputs = arrivals.stream().flatMap(it -> it.about().stream()).toList();
        var loaded = inputs.isEmpty() ? Map.<K, S>of() : states.load(transaction, inputs);
        var fold = new Fold<>(service.participant(), service.decider(), messages, loaded, now);
        withoutDuplicates(arrivals, fresh.get()).forEach(fold::add);
        database().inbox().remove(transaction, fold.unhandled);
        if (!fold.changes().isEmpty()) {
            states.save(transaction, fold.changes());
        }
        if (!fold.occurrences.isEmpty()) {
            states.record(transaction, fold.occurrences);
        }
        database().outbox().insert(transaction, fold.out, now);
        new Erasures(service.contract().privacy()).erase(transaction, fold.erased, now);
        FailPoint.BEFORE_COMMIT.reached();
        if (fold.hasDeadlines()) {
            FailPoint.BEFORE_DEADLINE_COMMIT.reached();
        }
        return fold;
    }

    private List<UUID> inboxIds(List<Arrival<I, S>> batch) {
        var ids = new ArrayList<UUID>();
        for (var arrival : batch) {
            if (arrival instanceof Arrival.Event<I, S> event) {
                ids.add(event.inboxId());
            }
        }
        return ids;
    }

    /** The batch without the events whose effect is committed already, or that the batch holds twice. */
    private List<Arrival<I, S>> withoutDuplicates(List<Arrival<I, S>> batch, Set<UUID> fresh) {
        var left = new HashSet<>(fresh);
        return batch.stream()
                .filter(arrival -> !(arrival instanceof Arrival.Event<I, S> event) || left.remove(event.inboxId()))
                .toList();
    }

    /** It is committed: whatever fails here must not have the batch decided again. */
    private void handOver(Fold<K, S, I, F> fold, List<Arrival<I, S>> batch) {
        // First, because a routed delivery that has not failed is acknowledged with the batch.
        fold.routedFailures.forEach(Runnable::run);
        try {
            surroundings.outgoing().offer(fold.out);
            effects.ifPresent(runner -> fold.effects.forEach(runner::start));
            Instant committed = surroundings.machine().now();
            outcomes.tell(fold, batch, committed);
            fold.failedDeadlines().forEach(deadline -> deadlines.passOver(deadline, committed));
            if (!batch.isEmpty()) {
                housekeeping.decided(fold.changes(), committed);
            }
            service.states().committed(fold.changes());
        } catch (RuntimeException e) {
            log.error("A post-commit callback failed; the batch itself was committed", e);
        }
    }

    /** A child of its first message's span and linked to all, as far as they are recorded. */
    private Span committing(List<Arrival<I, S>> batch) {
        String queue = service.participant().queue();
        Span span = Span.getInvalid();
        int delivered = 0;
        for (var arrival : batch) {
            delivered += arrival.delivered().isPresent() ? 1 : 0;
            if (arrival.span().isRecording()) {
                span = span.isRecording()
                        ? span
                        : surroundings.machine().tracing().begin(SpanKind.INTERNAL, "commit " + queue, arrival.trace());
                span.addLink(arrival.trace());
            }
        }
        span.setAttribute("messaging.destination.name", queue);
        span.setAttribute("messaging.batch.message_count", delivered);
        return span;
    }

    private Database database() {
        return surroundings.database();
    }

    static boolean isSuspect(Arrival<?, ?> arrival) {
        return arrival instanceof Arrival.Event<?, ?> event && Suspects.isSuspect(event.delivery());
    }

    /** An arrival as it may be handled alone: one that came back too often is parked instead. */
    Arrival<I, S> suspected(Arrival<I, S> arrival, Instant now) throws SQLException {
        if (!(arrival instanceof Arrival.Event<I, S> event) || !isSuspect(event)) {
            return arrival;
        }
        var id = event.inboxId();
        return database().run(connection -> database().suspects().mayBeTried(connection, id, now))
                ? arrival
                : event.failed(Failure.CRASH_SUSPECT);
    }

    /** Nobody died of it. */
    void clear(Arrival<I, S> arrival) {
        if (arrival instanceof Arrival.Event<I, S> event && isSuspect(event)) {
            try {
                database().run(connection -> {
                    database().suspects().clear(connection, event.inboxId());
                    return event;
                });
            } catch (SQLException e) {
                log.debug("Could not clear the crash counter of a message: {}", Failures.reason(e));
            }
        }
    }
}
