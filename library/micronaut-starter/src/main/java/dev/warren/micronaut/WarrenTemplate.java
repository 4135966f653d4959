package dev.warren.micronaut;

import dev.warren.Warren;
import dev.warren.internal.publish.Publisher;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.recovery.Recovery;
import dev.warren.saga.SagaDefinition;
import io.micronaut.transaction.exceptions.TransactionSystemException;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * Publishes events and starts sagas in the application's Micronaut transactions. Inject it as a bean. Thread-safe.
 *
 * <p>A call that publishes before Warren's start waits for it, for a minute at most. It fails in a constructor or a
 * {@code @PostConstruct} method that runs before the start.
 *
 * <p>If {@code warren.enabled} is false, it records them for {@link WarrenTester} instead.
 *
 * <p>At shutdown, publish from a listener of {@code ShutdownEvent}, because Micronaut may close the database before it
 * calls a {@code @PreDestroy} method. An entity listener that the commit's flush calls, such as {@code @PostUpdate},
 * cannot publish.
 *
 * <p>Publishing blocks on the database, so do not call it on an event loop. In a reactive filter, use
 * {@code subscribeOn(Schedulers.boundedElastic())}. If it replaces a {@code @RabbitClient}, pass the values of that
 * method's {@code @MessageHeader} parameters as headers.
 *
 * @since 0.1.0
 */
@Singleton
public final class WarrenTemplate {

    private final Backend backend;
    private final EarlyCalls earlyCalls;

    WarrenTemplate(Backend backend, EarlyCalls earlyCalls) {
        this.backend = backend;
        this.earlyCalls = earlyCalls;
    }

    private Backend started() {
        earlyCalls.awaitStart();
        return backend;
    }

    /**
     * Stores an event in the outbox as part of the current transaction. The event is sent in the background after the
     * commit, and never after a rollback. {@link Warren#publish(Connection, Object)} describes the guarantees.
     *
     * @throws IllegalStateException if there is no active transaction on the primary data source, as in a
     *     {@code @TransactionalEventListener}
     * @throws IllegalArgumentException if no {@link WarrenCustomizer} has declared the event type as published
     * @throws TransactionSystemException if the event cannot be stored
     */
    public void publish(Object event) {
        publish(event, Map.of());
    }

    /** Like {@link #publish(Object)}, with headers; see {@link Warren#publish(Connection, Object, Map)}. */
    public void publish(Object event, Map<String, String> headers) {
        started().publish(event, headers);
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
        return started().publishAt(due, event, headers);
    }

    /**
     * Cancels a scheduled event as part of the current transaction.
     *
     * @param id the id that {@link #publishAt} returned
     * @return false if the event is already due or was already cancelled
     * @throws IllegalStateException if there is no active transaction on the primary data source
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
     * Returns the underlying {@link Warren}, for requests, the service registry, held events and pausing listeners.
     *
     * @throws IllegalStateException if Warren has not started yet, for example in a constructor or a
     *     {@code @PostConstruct} method, or if it is disabled
     */
    public Warren warren() {
        return backend.warren();
    }
}
