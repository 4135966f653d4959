package dev.warren.internal.publish;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.UUIDClock;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.internal.events.CauseTimes;
import dev.warren.internal.events.CommandKeys;
import dev.warren.internal.events.Correlation;
import dev.warren.internal.events.ErasedTenants;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.EventScope;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.Traces;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.support.FailPoint;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.database.Sql;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Stores the events of the application and its handlers in the outbox, in their transactions. Thread-safe. */
public final class Publisher {

    /** The header in which an application names the saga command that an event answers. */
    public static final String IN_REPLY_TO = "correlation_id";

    /** Adds the predecessors to the message of an ordered event, in its transaction. */
    public interface Ordering {
        Message name(Connection transaction, UUID subject, Message message, Instant now) throws SQLException;
    }

    /**
     * What the service has declared about the events that it publishes.
     *
     * @param ordered the classes to which the ordering applies
     * @param commandIds returns the id if the text is that of a saga's command, and otherwise null
     */
    public record Declared(
            Contract<Object> contract,
            List<PublishInterceptor> interceptors,
            Set<Class<?>> ordered,
            Ordering ordering,
            Function<String, @Nullable UUID> commandIds) {}

    final Relay relay;
    final CommitWatcher commits;
    final CallersTransaction checks;

    /** By identity, because a pool's proxies need not implement equals. */
    final Map<Connection, TransactionEvents> reported = Collections.synchronizedMap(new IdentityHashMap<>());

    private final EventMessages<Object> messages;
    private final Declared service;
    private final Contract<Object> contract;
    private final Schema schema;
    private final Clock clock;
    private final Duration claimAge;
    private final Outbox outbox = new Outbox();
    private final TimeBasedEpochGenerator ids;
    private final SentVersions versions;
    private final AtomicLong lastSequence = new AtomicLong();

    /** @param claimAge at which the sweep claims a message that no instance has sent */
    public Publisher(
            EventMessages<Object> messages,
            Declared service,
            CommitWatcher commits,
            CallersTransaction checks,
            Clock clock,
            Duration claimAge,
            Relay relay) {
        this.messages = messages;
        this.service = service;
        this.contract = service.contract();
        this.versions = new SentVersions(contract.types());
        this.commits = commits;
        this.checks = checks;
        this.schema = checks.schema();
        this.clock = clock;
        // A recovery reads the time of publication from the id, and the host's clock may be wrong.
        this.ids = Generators.timeBasedEpochGenerator(null, new UUIDClock() {
            @Override
            public long currentTimeMillis() {
                return clock.millis();
            }
        });
        this.claimAge = claimAge;
        this.relay = relay;
    }

    /**
     * Stores an event in the caller's transaction, and has it sent after the commit.
     *
     * @param cause the handler call that publishes it, if any
     */
    public void publish(Connection transaction, Object event, Map<String, String> headers, @Nullable Causation cause)
            throws SQLException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        long sequence = lastSequence.updateAndGet(last -> Math.max(last + 1, micros(now)));
        var published = new PublishedEvent(event, sequence, now);
        UUID id = ids.construct(now.toEpochMilli());
        Message message = encode(transaction, id, published, intercepted(event, headers), origin(cause, headers));
        checks.write(transaction, it -> {
            var named = service.ordered().contains(event.getClass())
                    ? service.ordering().name(schema.on(it), contract.subject(event), message, now)
                    : message;
            storeAndSend(it, named, published, cause);
            return named;
        });
    }

    /** Inserts the outbox row. Each branch leads to {@link Relay#send} after the commit. */
    @SuppressWarnings("ReferenceEquality") // a pool's proxies need not implement equals
    private void storeAndSend(Connection transaction, Message encoded, PublishedEvent event, @Nullable Causation cause)
            throws SQLException {
        Message message = versions.add(schema.on(transaction), encoded);
        eraseSubjects(transaction, message, event);
        TransactionEvents events = reported.get(Schema.unwrap(transaction));
        if (events != null) {
            // The owner of the transaction reports its commit, as transact does.
            events.insert(message, event.at());
            FailPoint.BEFORE_CALLERS_COMMIT.reached();
        } else if (cause != null && cause.transaction() == Schema.unwrap(transaction)) {
            // The transaction is that of a handler, so Warren commits it.
            checks.insert(transaction, message, event.at(), "true");
            cause.stored(message);
        } else {
            // Only the outbox can show whether this transaction commits.
            checks.insert(transaction, message, event.at(), "true");
            FailPoint.BEFORE_CALLERS_COMMIT.reached();
            commits.relayOnceCommitted(message);
        }
    }

    private void eraseSubjects(Connection transaction, Message message, PublishedEvent event) throws SQLException {
        var erased = messages.erasedIds(message.properties().getType(), event.event());
        if (!erased.isEmpty()) {
            TransactionLease.begin(transaction);
            String tenant = ErasedTenants.of(message.properties());
            new Erasures(contract.privacy()).erase(schema.on(transaction), erased, tenant, event.at());
        }
    }

    /** Stores an event of a saga's decision in the caller's transaction, as the engine would in its own. */
    public void publish(
            Connection transaction,
            EventScope scope,
            UnaryOperator<Message> address,
            PublishedEvent event,
            @Nullable Causation cause)
            throws SQLException {
        var message = address.apply(
                correlated(messages.writeInScope(scope.scope(), event, causation(cause), trace(cause)), cause));
        MessageSize.check(message.properties(), message.body());
        storeAndSend(transaction, message, event, cause);
    }

    /** Runs the work in a new transaction, and relays its events after the commit. */
    public <T> T transact(DataSource database, Sql.Work<T> work) throws SQLException {
        record Done<R>(R result, Optional<TransactionEvents> transaction) {}
        Done<T> done = Sql.transact(database, connection -> {
            var transaction = reportCommit(connection);
            try {
                T result = work.in(connection);
                transaction.ifPresent(TransactionEvents::beforeCommit);
                return new Done<>(result, transaction);
            } finally {
                transaction.ifPresent(TransactionEvents::close);
            }
        });
        done.transaction().ifPresent(TransactionEvents::relay);
        return done.result();
    }

    /** Collects the events that are published on the connection from now on. Returns empty if they already are. */
    public Optional<TransactionEvents> reportCommit(Connection connection) {
        var transaction = new TransactionEvents(this, connection);
        return reported.putIfAbsent(connection, transaction) == null ? Optional.of(transaction) : Optional.empty();
    }

    /** As {@code publish}, for an event that goes out once it is due. Returns what {@link #cancel} takes. */
    public UUID publishAt(
            Instant due, Connection transaction, Object event, Map<String, String> headers, @Nullable Causation cause)
            throws SQLException {
        var all = intercepted(event, headers);
        var origin = origin(cause, headers);
        // A consumer of ordered events recognizes a delayed one by an id whose time is not the event's.
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        UUID id = ids.construct(now.toEpochMilli() + (now.equals(due.truncatedTo(ChronoUnit.MILLIS)) ? 1 : 0));
        return checked(transaction, it -> storeUntil(due, it, id, event, all, origin));
    }

    /** Runs work on Warren's tables in the caller's transaction, unless that is read-only or on another database. */
    public <T> T checked(Connection transaction, Sql.Work<T> work) throws SQLException {
        return checks.checkAndWrite(transaction, work);
    }

    private static @Nullable UUID causation(@Nullable Causation cause) {
        return cause == null ? null : cause.messageId();
    }

    /** What an event records about the message that caused it. */
    private record Origin(
            @Nullable UUID causation, @Nullable Causation cause, SpanContext trace) {}

    /** Applications use the header for ids of their own too, and those do not replace the cause. */
    private Origin origin(@Nullable Causation cause, Map<String, String> headers) {
        String named = headers.isEmpty() ? null : headers.get(IN_REPLY_TO);
        UUID command = named == null ? null : service.commandIds().apply(named);
        return new Origin(command != null ? command : causation(cause), cause, trace(cause));
    }

    private static Message correlated(Message message, @Nullable Causation cause) {
        var handled = cause == null ? null : cause.delivery();
        return CauseTimes.inherit(CommandKeys.inherit(Correlation.inherit(message, handled), handled), handled);
    }

    private static SpanContext trace(@Nullable Causation cause) {
        return cause == null ? Traces.next(Traces.current()) : cause.trace();
    }

    private Map<String, String> intercepted(Object event, Map<String, String> given) {
        return ApplicationHeaders.intercepted(event, given, service.interceptors());
    }

    /** Stores an occurrence of a recurring event, which begins a new trace. Of several with one id there is one. */
    void storeOccurrence(Instant due, Connection transaction, UUID id, Object event, Map<String, String> headers)
            throws SQLException {
        storeUntil(due, transaction, id, event, headers, new Origin(null, null, Traces.next(SpanContext.getInvalid())));
    }

    private UUID storeUntil(
            Instant due, Connection transaction, UUID id, Object event, Map<String, String> headers, Origin origin)
            throws SQLException {
        Instant time = due.truncatedTo(ChronoUnit.MILLIS);
        var message = encode(transaction, id, new PublishedEvent(event, micros(time), time), headers, origin);
        String type = message.properties().getType();
        if (messages.erasesOnlyWhenPublished(type)) {
            throw new IllegalArgumentException(
                    ("%s cannot be scheduled, because it would erase nothing in this service, which does not consume it."
                                    + " Add a transactional handler for it")
                            .formatted(type));
        }
        Connection tables = schema.on(transaction);
        outbox.insertUntil(tables, versions.add(tables, message), time, claimAge);
        // Nothing goes out yet, but an idle sweep would poll too late.
        relay.send(List.of());
        return id;
    }

    /**
     * Returns the event's type.
     *
     * @throws RuntimeException if the service does not publish the event, or it cannot be written
     */
    String requirePublishable(Object event) {
        var trial = messages.write(
                ids.generate(), new PublishedEvent(event, 1, clock.instant()), null, SpanContext.getInvalid());
        MessageSize.check(trial.properties(), trial.body());
        return contract.type(event);
    }

    /** Whether it was there and not due yet. */
    public boolean cancel(Connection transaction, UUID id) throws SQLException {
        return checked(transaction, it -> outbox.cancel(schema.on(it), id, clock.instant()));
    }

    private Message encode(
            Connection transaction, UUID id, PublishedEvent event, Map<String, String> headers, Origin origin)
            throws SQLException {
        if (transaction.getAutoCommit()) {
            throw new IllegalStateException(
                    ("%s must be published in a transaction, but the connection is in auto-commit mode. Call"
                                    + " setAutoCommit(false) before publishing")
                            .formatted(event.event().getClass().getSimpleName()));
        }
        var message = correlated(messages.write(id, event, origin.causation(), origin.trace()), origin.cause())
                .withHeaders(headers);
        MessageSize.check(message.properties(), message.body());
        return message;
    }

    private static long micros(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }
}
