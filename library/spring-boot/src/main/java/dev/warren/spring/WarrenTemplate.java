package dev.warren.spring;

import dev.warren.Warren;
import dev.warren.internal.publish.Publisher;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.recovery.Recovery;
import dev.warren.saga.SagaDefinition;
import java.sql.Connection;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.UncategorizedSQLException;

/**
 * Publishes events and starts sagas in the application's Spring-managed transactions. The bean is auto-configured. Thread-safe.
 *
 * <p>It also starts and stops Warren. Listeners start after all beans are initialized, which is after the application's
 * database migrations, and before the web server. They stop after the web server has stopped.
 *
 * <p>A call that publishes before the start waits for it, for a minute at most. It fails in a constructor or a
 * {@code @PostConstruct} method. The class is not final, so that it can be injected with {@code @Lazy}.
 *
 * <p>In test slices and if {@code warren.enabled} is false, it records events for {@link WarrenTester} instead.
 *
 * <p>Any bean can inject it, and so can a JPA entity listener. A call that waits for the start holds its transaction's
 * connection, so such calls fail if they take the whole pool. An event that is published after the stop stays in the
 * outbox for another instance or the next start.
 *
 * @since 0.1.0
 */
public class WarrenTemplate implements SmartLifecycle {

    /** Begins before the web server, whose requests publish events, and ends after it. */
    static final int BEFORE_REQUESTS = DEFAULT_PHASE - 4096;

    private final Backend backend;
    private final DomainEvents domainEvents;
    private final EarlyCalls earlyCalls;
    private volatile boolean running;

    WarrenTemplate(Backend backend, DomainEvents domainEvents, EarlyCalls earlyCalls) {
        this.backend = backend;
        this.domainEvents = domainEvents;
        this.earlyCalls = earlyCalls;
    }

    private Backend started() {
        earlyCalls.awaitStart();
        return backend;
    }

    /**
     * Stores an event in the outbox as part of the current transaction. The event is sent in the background after the
     * commit, and never after a rollback. {@link Warren#publish(Connection, Object)} describes the guarantees. An
     * object that {@code publishEvent} has stored in the same transaction or listener call is not stored again.
     *
     * @throws IllegalStateException if there is no transaction on the application's database, if it is read-only, or if
     *     it has already ended, as in an {@code AFTER_COMMIT} listener
     * @throws IllegalArgumentException if the application does not publish this event type
     * @throws UncategorizedSQLException if the event cannot be stored
     */
    public void publish(Object event) {
        publish(event, Map.of());
    }

    /** Like {@link #publish(Object)}, with headers; see {@link Warren#publish(Connection, Object, Map)}. */
    public void publish(Object event, Map<String, String> headers) {
        if (!domainEvents.hasPublished(event, headers)) {
            started().publish(event, headers);
            domainEvents.exclude(event);
        }
    }

    /**
     * Publishes the reply to a saga's command from outside the command's listener, for example from a web request; see
     * {@link Warren#reply}. Exceptions are the same as for {@link #publish(Object)}.
     *
     * @param command the {@linkplain dev.warren.messaging.MessageMetadata#id() id} of the command
     */
    public void reply(UUID command, Object event) {
        publish(event, Map.of(Publisher.IN_REPLY_TO, command.toString()));
    }

    /**
     * Schedules an event as part of the current transaction. The event waits in the outbox, and any running instance
     * publishes it within two seconds after it is due, or five if the service is idle.
     * Exceptions are the same as for {@link #publish(Object)}.
     *
     * @return the id to pass to {@link #cancel}
     */
    public UUID publishAt(Instant due, Object event) {
        return publishAt(due, event, Map.of());
    }

    /** Like {@link #publishAt(Instant, Object)}, with headers. */
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        if (domainEvents.hasPublished(event, Map.of())) {
            throw new IllegalStateException(
                    ("publishEvent has already sent this %s without a delay. Remove that call, or"
                                    + " create a new object for a second event")
                            .formatted(event.getClass().getName()));
        }
        UUID id = started().publishAt(due, event, headers);
        domainEvents.exclude(event);
        return id;
    }

    /**
     * Cancels a scheduled event as part of the current transaction.
     *
     * @param id the id that {@link #publishAt} returned
     * @return false if the event is already due or was already cancelled
     * @throws IllegalStateException if there is no active transaction on the application's database
     */
    public boolean cancel(UUID id) {
        return started().cancel(id);
    }

    /**
     * Starts an instance of a saga as part of the current transaction, so that it starts if and only if that transaction
     * commits. Blocks on the database, but not on the broker.
     *
     * @return false if the call repeats the start of an instance; nothing is changed then
     * @throws dev.warren.messaging.NonRetryableException if an instance with the same key has started with other data or
     *     headers, such as another tenant. The headers with the id of a request or trace may differ
     * @throws IllegalStateException if there is no active transaction, as for {@link #publish(Object)}
     * @throws IllegalArgumentException if the application does not have this saga
     */
    public <T> boolean startSaga(SagaDefinition<T> saga, T data) {
        return started().startSaga(saga, data);
    }

    /**
     * Cancels an instance as part of the current transaction, which compensates its steps; see
     * {@link Warren#cancelSaga}. Exceptions are the same as for {@link #startSaga}.
     *
     * @param reason passed to {@link SagaDefinition#onFailure}; 1 to 1,000 characters
     * @return false if the instance has already completed, failed or been cancelled
     * @throws java.util.NoSuchElementException if no instance with this key has started, or its retention has expired
     */
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason) {
        return started().cancelSaga(saga, key, reason, false);
    }

    /** Like {@link #cancelSaga}, but also for an instance that starts later; see {@link Warren#cancelOrPreventSaga}. */
    public boolean cancelOrPreventSaga(SagaDefinition<?> saga, Object key, String reason) {
        return started().cancelSaga(saga, key, reason, true);
    }

    /** Returns access to the messages that could not be handled, to inspect, edit, redrive or discard them. */
    public DeadLetters deadLetters() {
        return warren().deadLetters();
    }

    /** Returns access to the events that are missing after a restore, a fail-over or a move to another broker. */
    public Recovery recovery() {
        return warren().recovery();
    }

    /**
     * Returns the underlying {@link Warren}, for requests, the service registry, held events and pausing listeners. A
     * context that is stopped and started again has a new one, so do not keep it in a field.
     *
     * @throws IllegalStateException if Warren has not started yet, for example in a constructor or a
     *     {@code @PostConstruct} method, or if it is disabled
     */
    public Warren warren() {
        return backend.warren();
    }

    /** Starts Warren, also after {@link #stop}, and blocks until its tables are up to date. Called by Spring. */
    @Override
    public synchronized void start() {
        if (!running) {
            // First, because listeners can run before the start returns.
            domainEvents.publishTo(backend);
            earlyCalls.start(backend::start);
            running = true;
        }
    }

    /** Stops Warren; see {@link Warren#close()}. Called by Spring. */
    @Override
    public synchronized void stop() {
        if (running) {
            running = false;
            backend.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Returns true, so that a cached test context does not consume the events of other tests while it is paused. */
    @Override
    public boolean isPauseable() {
        return true;
    }

    @Override
    public int getPhase() {
        return BEFORE_REQUESTS;
    }
}
