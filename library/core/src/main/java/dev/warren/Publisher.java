package dev.warren;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.warren.messaging.Contract;
import dev.warren.messaging.FailPoint;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.messaging.Said;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.broker.Waits;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.events.ApplicationHeaders;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.events.Traces;
import dev.warren.messaging.handlers.Invocation;
import dev.warren.messaging.ordering.Predecessors;
import dev.warren.messaging.outbox.Outbox;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is published in transactions that others commit. Nobody tells when they do: while something is published, the outbox is asked every few milliseconds
 * what of it is there, for all transactions in one question. What is not committed within seconds is left to the outbox's sweep, if it ever is.
 */
final class Publisher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    /** Between two questions about what is not committed yet; each time twice as long. */
    private static final int LONGEST_PAUSE_MILLIS = 50;

    /** Before the next question, a millisecond for each event that the last one found: under load more come together for one. */
    private static final int LONGEST_REST_MILLIS = 5;

    /** Less than the age at which a sweep claims it. */
    private static final Duration FOLLOWED = Duration.ofSeconds(4);

    private static final int MOST_FOLLOWED = 10_000;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** @param mayBeOpen whether its transaction may still commit if the row is not visible yet */
    private record Followed(Message message, long since, boolean mayBeOpen) {}

    private final EventMessages<Object> messages;
    private final Contract<Object> contract;
    private final DataSource database;
    private final Clock clock;
    private final Duration claimAge;
    private final Consumer<List<Message>> relay;
    private final List<PublishInterceptor> interceptors;
    private final Outbox outbox = new Outbox();
    private final TimeBasedEpochGenerator ids = Generators.timeBasedEpochGenerator();
    private final AtomicLong last = new AtomicLong();
    private final LinkedBlockingQueue<Followed> published = new LinkedBlockingQueue<>(MOST_FOLLOWED);
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private final Thread follower = Waits.thread("publisher", this::follow);

    /**
     * @param claimAge at which the outbox's sweep takes what nobody has relayed
     * @param relay takes over what is committed; never blocks
     */
    Publisher(
            EventMessages<Object> messages,
            Contract<Object> contract,
            DataSource database,
            Clock clock,
            Duration claimAge,
            Consumer<List<Message>> relay,
            List<PublishInterceptor> interceptors) {
        this.interceptors = List.copyOf(interceptors);
        this.messages = messages;
        this.contract = contract;
        this.database = database;
        this.clock = clock;
        this.claimAge = claimAge;
        this.relay = relay;
        follower.start();
    }

    /**
     * Stores an event in the caller's transaction, and relays it after the commit.
     *
     * @param cause the handler call that publishes it, if any
     */
    @SuppressWarnings("ReferenceEquality") // a pool's proxies need not implement equals
    void publish(Connection transaction, Object event, Map<String, String> headers, @Nullable Invocation cause)
            throws SQLException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        long sequence = last.updateAndGet(before -> Math.max(before + 1, micros(now)));
        var said = new Said(event, sequence, now);
        var message = write(
                transaction,
                ids.construct(now.toEpochMilli()),
                said,
                causation(cause),
                trace(cause),
                intercepted(event, headers));
        if (Events.isOrdered(event.getClass())) {
            message = Predecessors.name(transaction, contract.subject().apply(event), message, now);
        }
        outbox.insertNew(transaction, message, now);
        if (cause != null && cause.transaction() == transaction) {
            cause.stored(message);
        } else {
            FailPoint.BEFORE_CALLERS_COMMIT.reached();
            follow(message, true);
        }
    }

    /** As {@link #publish}, for an event that goes out once it is due. Returns what {@link #cancel} takes. */
    UUID publishAt(
            Instant due, Connection transaction, Object event, Map<String, String> headers, @Nullable Invocation cause)
            throws SQLException {
        return storeUntil(
                due, transaction, ids.generate(), event, causation(cause), trace(cause), intercepted(event, headers));
    }

    private static @Nullable UUID causation(@Nullable Invocation cause) {
        return cause == null ? null : cause.messageId();
    }

    private static SpanContext trace(@Nullable Invocation cause) {
        return cause == null ? Traces.next(Traces.current()) : cause.trace();
    }

    private Map<String, String> intercepted(Object event, Map<String, String> given) {
        var headers = new HashMap<>(given);
        interceptors.forEach(interceptor -> interceptor.intercept(event, headers));
        ApplicationHeaders.check(headers);
        return headers;
    }

    /**
     * Stores an event that goes out once it is due, whoever runs then. Of several with one id there is one.
     *
     * @return what {@link #cancel} takes
     */
    UUID storeUntil(
            Instant due,
            Connection transaction,
            UUID id,
            Object event,
            @Nullable UUID causation,
            SpanContext trace,
            Map<String, String> headers)
            throws SQLException {
        Instant time = due.truncatedTo(ChronoUnit.MILLIS);
        var message = write(transaction, id, new Said(event, micros(time), time), causation, trace, headers);
        outbox.insertUntil(transaction, message, time, claimAge);
        // Nothing goes out yet, but a service at rest would look too late.
        relay.accept(List.of());
        return id;
    }

    /** Whether it was there and not due yet. */
    boolean cancel(Connection transaction, UUID id) throws SQLException {
        return outbox.cancel(transaction, id, clock.instant());
    }

    private Message write(
            Connection transaction,
            UUID id,
            Said said,
            @Nullable UUID causation,
            SpanContext trace,
            Map<String, String> headers)
            throws SQLException {
        if (transaction.getAutoCommit()) {
            throw new IllegalStateException(
                    "%s needs a transaction, to be published with what caused it: call setAutoCommit(false) before"
                            .formatted(said.event().getClass().getSimpleName()));
        }
        var message = messages.write(id, said, causation, trace).withHeaders(headers);
        MessageSize.check(message.properties(), message.body());
        return message;
    }

    private static long micros(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }

    /** Relays those messages of a handler's committed transaction that no savepoint has rolled back; never blocks. */
    void relayIfCommitted(List<Message> stored) {
        stored.forEach(message -> follow(message, false));
    }

    private void follow(Message stored, boolean mayBeOpen) {
        // One that finds no room is for the sweep, like those that find none at the relay.
        published.offer(new Followed(stored, System.nanoTime(), mayBeOpen));
    }

    private void follow() throws InterruptedException {
        var open = new ArrayList<Followed>();
        int millis = LONGEST_PAUSE_MILLIS;
        int together = 0;
        while (!closing.isDone()) {
            var next = published.poll(millis, TimeUnit.MILLISECONDS);
            if (next != null) {
                open.add(next);
                Waits.happens(closing, Duration.ofMillis(Math.clamp(together, 1, LONGEST_REST_MILLIS)));
                published.drainTo(open);
                millis = 0;
            }
            together = relayCommitted(open);
            millis = open.isEmpty() ? LONGEST_PAUSE_MILLIS : Math.clamp(2 * millis, 1, LONGEST_PAUSE_MILLIS);
        }
        published.drainTo(open);
        relayCommitted(open);
    }

    /** @return how many there were */
    private int relayCommitted(List<Followed> open) {
        if (open.isEmpty()) {
            return 0;
        }
        try {
            var ids = open.stream().map(it -> it.message().id()).toList();
            var there = new HashSet<>(
                    Sql.select(database, "select id from outbox where id = any(?)", row -> row.id("id"), Sql.ids(ids)));
            if (open.stream()
                    .anyMatch(
                            it -> it.mayBeOpen() && there.contains(it.message().id()))) {
                FailPoint.AFTER_CALLERS_COMMIT.reached();
            }
            relay.accept(open.stream()
                    .map(Followed::message)
                    .filter(it -> there.contains(it.id()))
                    .toList());
            long now = System.nanoTime();
            open.removeIf(it ->
                    !it.mayBeOpen() || there.contains(it.message().id()) || now - it.since() > FOLLOWED.toNanos());
            return there.size();
        } catch (SQLException | RuntimeException e) {
            log.warn("what was published waits for the outbox's sweep: {}", e.getMessage());
            open.clear();
            return 0;
        }
    }

    /** Relays the events that are committed by now. If the database does not answer in five seconds, they stay in the outbox. */
    @Override
    public void close() throws InterruptedException {
        close(CLOSE_TIMEOUT);
    }

    void close(Duration timeout) throws InterruptedException {
        closing.complete(null);
        if (!follower.join(timeout)) {
            log.warn("The database did not answer within {}; the latest events stay in the outbox", timeout);
        }
    }
}
