package dev.warren;

import dev.warren.Warren.Handler;
import dev.warren.Warren.Transaction;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.FailPoint;
import dev.warren.messaging.Occurrence;
import dev.warren.messaging.Retries;
import dev.warren.messaging.States;
import dev.warren.messaging.database.TransactionState;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.events.Traces;
import dev.warren.messaging.inbox.Inbox;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Has events handled by code that does as it likes with the transaction of their batch. The runtime takes each for an aggregate of its own, about
 * which nothing is to be decided, and whose state is stored by its handler.
 */
final class Handlers
        implements Decider<Handlers.Received, Handlers.Received, Handlers.Received, Void>,
                States<Handlers.Received, Handlers.Received, Handlers.Received> {

    /** @param number in the order of arrival, in which events are handled */
    record Received(long number, Object event) implements Comparable<Received> {

        @Override
        public int compareTo(Received other) {
            return Long.compare(number, other.number);
        }
    }

    private final Map<Class<?>, Handler<Object>> handlers;
    private final Map<Class<?>, Retries> retries;
    private final Publisher publisher;
    private final Consumer<List<Message>> relay;
    private final AtomicLong arrived = new AtomicLong();

    /** Of the batch that is being handled, like the next: only the writing thread comes here. */
    private final Map<Received, SpanContext> steps = new HashMap<>();

    private final List<Message> published = new ArrayList<>();

    /** While a handler is at work. */
    private volatile @Nullable Step current;

    Handlers(
            Map<Class<?>, Handler<Object>> handlers,
            Map<Class<?>, Retries> retries,
            Publisher publisher,
            Consumer<List<Message>> relay) {
        this.handlers = Map.copyOf(handlers);
        this.retries = Map.copyOf(retries);
        this.publisher = publisher;
        this.relay = relay;
    }

    @Override
    public Received hear(Object event, long sequence) {
        return new Received(arrived.incrementAndGet(), event);
    }

    @Override
    public Received key(Received input) {
        return input;
    }

    @Override
    public Decision<Received, Void> decide(@Nullable Received state, Received input, Instant now) {
        return Decision.become(input);
    }

    @Override
    public Retries retries(Received input) {
        return retries.getOrDefault(input.event().getClass(), Retries.USUAL);
    }

    /** A batch that was rolled back begins anew. */
    @Override
    public Map<Received, Received> load(Connection transaction, Collection<Received> inputs) {
        steps.clear();
        published.clear();
        return Map.of();
    }

    @Override
    public void save(Connection transaction, Collection<Change<Received>> changes) {
        changes.forEach(it -> steps.put(it.after(), Traces.parse(it.step())));
    }

    @Override
    public void record(Connection transaction, List<Occurrence<Received>> occurrences) throws SQLException {
        for (var received : occurrences) {
            Object event = received.key().event();
            var trace = Objects.requireNonNull(steps.get(received.key()), "it was saved before");
            var step = new Step(transaction, received.eventId(), trace);
            current = step;
            try (var inTrace = Traces.span(trace).makeCurrent()) {
                Objects.requireNonNull(handlers.get(event.getClass()), "only events with a handler are consumed")
                        .handle(event, step);
            } finally {
                current = null;
            }
            TransactionState.requireNotAborted(transaction);
        }
        requireNotRolledBack(transaction, occurrences);
        FailPoint.BEFORE_HANDLERS_COMMIT.reached();
    }

    /** After a handler's rollback the connection starts a new transaction, which would commit without the batch. */
    private static void requireNotRolledBack(Connection transaction, List<Occurrence<Received>> batch)
            throws SQLException {
        var ids = batch.stream().map(Occurrence::eventId).toList();
        if (!new Inbox().containsAll(transaction, ids)) {
            throw new IllegalStateException("A handler rolled back the transaction of its event."
                    + " Throw an exception instead, or roll back to a savepoint");
        }
    }

    /**
     * The event in whose transaction this is, for code that does not know whether a handler calls it.
     *
     * @return null if it is in no handler's
     */
    @Nullable
    Transaction handling(Connection transaction) {
        Step step = current;
        return step != null && step.connection == transaction ? step : null;
    }

    @Override
    public void committed(Collection<Change<Received>> changes) {
        // A batch without inputs loads nothing: what is here then is of one that was rolled back.
        if (!changes.isEmpty()) {
            FailPoint.AFTER_HANDLERS_COMMIT.reached();
            relay.accept(List.copyOf(published));
        }
        published.clear();
    }

    private final class Step implements Transaction {

        private final Connection connection;
        private final UUID causation;
        private final SpanContext trace;

        Step(Connection connection, UUID causation, SpanContext trace) {
            this.connection = connection;
            this.causation = causation;
            this.trace = trace;
        }

        @Override
        public Connection connection() {
            return connection;
        }

        @Override
        public void publish(Object event) throws SQLException {
            published.add(publisher.store(connection, event, causation, trace));
        }

        @Override
        public UUID publishAt(Instant due, Object event) throws SQLException {
            return publisher.storeUntil(due, connection, publisher.newId(), event, causation, trace);
        }
    }
}
