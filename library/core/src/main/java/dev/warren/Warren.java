package dev.warren;

import dev.warren.internal.handlers.CurrentInvocation;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.handlers.Invocation;
import dev.warren.internal.publish.Publisher;
import dev.warren.internal.runtime.ServiceWaits;
import dev.warren.internal.spi.OnDemandParts;
import dev.warren.internal.spi.Operations;
import dev.warren.internal.support.FailPoint;
import dev.warren.internal.support.Lifecycle;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.recovery.Recovery;
import dev.warren.messaging.registry.Registry;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.Requests;
import dev.warren.saga.SagaDefinition;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Publishes and consumes events through RabbitMQ, with a transactional outbox and inbox in the service's PostgreSQL
 * database. An event is published if and only if its transaction commits. A consumed event takes effect exactly once,
 * in one transaction with everything that its handler stores and publishes. Thread-safe.
 *
 * {@snippet :
 * Warren warren = Warren.service("shop")
 *         .database(dataSource)
 *         .broker("amqp://guest:guest@localhost")
 *         .publishes(OrderPlaced.class)
 *         .on(ParcelSent.class, (sent, transaction) -> markAsSent(transaction.connection(), sent.order()))
 *         .start();
 *
 * warren.transact(connection -> {
 *     insertOrder(connection, order);
 *     warren.publish(connection, new OrderPlaced(order.id(), order.item()));
 *     return order;
 * });
 * }
 *
 * @since 0.1.0
 */
public final class Warren implements AutoCloseable {

    private final Publisher publisher;
    private final Sagas sagas;
    private final CurrentInvocation invocation;
    private final DataSource database;
    private final Administration administration;
    private final Status status;
    private final ServiceWaits waits;

    /** What the application uses in its transactions. */
    record Publishing(Publisher publisher, Sagas sagas, CurrentInvocation invocation, DataSource database) {}

    /** The parts that the application can obtain. */
    record Administration(
            String service,
            Optional<Handlers> handlers,
            Registry registry,
            DeadLetters deadLetters,
            Recovery recovery,
            HeldEvents heldEvents,
            OnDemandParts onDemand) {}

    record Status(
            Supplier<Map<String, Object>> health,
            BooleanSupplier isReady,
            BooleanSupplier isAlive,
            Lifecycle.Stop stop) {}

    Warren(Publishing publishing, Administration administration, Status status, ServiceWaits waits) {
        publisher = publishing.publisher();
        sagas = publishing.sagas();
        invocation = publishing.invocation();
        database = publishing.database();
        this.administration = administration;
        this.status = status;
        this.waits = waits;
    }

    /** Returns what a handler of this service gets for one call. */
    HandlerTransaction transaction(Invocation call) {
        return new HandlerTransaction(call, publisher, sagas, this);
    }

    /** Handles an event in a transaction, in which it can change the database and publish further events. */
    @FunctionalInterface
    public interface Handler<E> extends HandlerBuilder.Transactional<E> {

        /**
         * Handles one event. Each event has a separate transaction unless the handler uses
         * {@linkplain HandlerBuilder#batch batches}. After a crash before the commit, the event is delivered again.
         *
         * <p>An exception rolls back the transaction. The event is retried according to the handler's
         * {@linkplain HandlerBuilder#retries retry schedule} and then becomes a dead letter. A
         * {@link dev.warren.messaging.NonRetryableException} makes it a dead letter immediately.
         */
        @Override
        void handle(E event, Transaction transaction) throws SQLException;
    }

    /**
     * The transaction in which a handler runs. It also records the event in the inbox, so the event counts as handled
     * only if the handler's changes are committed. Use it only on the handler's thread, until the handler returns.
     */
    public interface Transaction {

        /**
         * Returns the transaction's connection. Do not commit, roll back or close it.
         *
         * <p>{@code commit()} and {@code setAutoCommit(true)} throw, and a rollback fails the attempt. Warren cannot
         * prevent a {@code COMMIT} statement, or a commit through your own transaction manager. If the handler fails
         * after that, its event becomes a dead letter at once, and a redrive repeats the committed work.
         */
        Connection connection();

        /**
         * Publishes an event if this transaction commits, with the handled message recorded as its cause. See
         * {@link Warren#publish(Connection, Object)}.
         */
        void publish(Object event) throws SQLException;

        /**
         * Schedules an event if this transaction commits, and returns the id to pass to {@link Warren#cancel}. See
         * {@link Warren#publishAt(Instant, Connection, Object)}.
         */
        UUID publishAt(Instant due, Object event) throws SQLException;

        /** Starts a saga if this transaction commits; see {@link Warren#startSaga}. */
        <T> boolean startSaga(SagaDefinition<T> saga, T data) throws SQLException;

        /** Returns the id, attempt and headers of the message that is being handled. */
        MessageMetadata message();

        /** Like {@link #publish(Object)}, with headers; see {@link Warren#publish(Connection, Object, Map)}. */
        void publish(Object event, Map<String, String> headers) throws SQLException;

        /** Like {@link #publishAt(Instant, Object)}, with headers. */
        UUID publishAt(Instant due, Object event, Map<String, String> headers) throws SQLException;
    }

    /**
     * Returns a builder for a service.
     *
     * <p>To rename a service, let it empty its queues and stop it. The start under the new name then fails with the
     * statement that transfers the tables. The inbox, retries, held events, dead letters and pauses follow. Messages
     * in the old name's queues do not, and health reports them.
     *
     * @param name the service's name, which must be the same in all its instances; its queue names begin with it
     */
    public static WarrenBuilder service(String name) {
        return new WarrenBuilder(name);
    }

    /**
     * Starts an instance of a saga as part of the caller's transaction, so that it starts if and only if that
     * transaction commits. Blocks on the database, but not on the broker.
     *
     * @param saga a definition that was passed to {@link WarrenBuilder#saga(SagaDefinition)}
     * @return false if the call repeats the start of an instance; nothing is changed then
     * @throws dev.warren.messaging.NonRetryableException if an instance with the same key has started with other data or
     *     headers, such as another tenant. The headers with the id of a request or trace may differ
     * @throws IllegalStateException if the connection is in auto-commit mode
     */
    public <T> boolean startSaga(Connection transaction, SagaDefinition<T> saga, T data) throws SQLException {
        Invocation handling = invocation.get();
        boolean started = publisher.checked(transaction, it -> sagas.start(it, saga, data, handling));
        if (started && handling == null) {
            FailPoint.BEFORE_CALLERS_COMMIT.reached();
        }
        return started;
    }

    /**
     * Cancels an instance as part of the caller's transaction, which compensates its steps. Commit soon, because the
     * service's sagas wait for the instance's lock.
     *
     * @param reason passed to {@link SagaDefinition#onFailure}; 1 to 1,000 characters
     * @return false if the instance has already completed, failed, been cancelled or sent its pivot
     * @throws java.util.NoSuchElementException if no instance with this key has started, or its retention has expired
     */
    public boolean cancelSaga(Connection transaction, SagaDefinition<?> saga, Object key, String reason)
            throws SQLException {
        return publisher.checked(transaction, it -> sagas.cancel(it, saga, key, reason, false));
    }

    /**
     * Like {@link #cancelSaga}, but keeps the cancellation if no instance with this key has started, and returns true.
     * An instance that starts within the saga's retention is then cancelled before its first step.
     */
    public boolean cancelOrPreventSaga(Connection transaction, SagaDefinition<?> saga, Object key, String reason)
            throws SQLException {
        return publisher.checked(transaction, it -> sagas.cancel(it, saga, key, reason, true));
    }

    /** Returns access to the instances of the service's sagas, to list, forecast, retry or cancel them. */
    public Sagas sagas() {
        return sagas;
    }

    /**
     * Runs the work in a new JDBC transaction on the service's database, commits it, and returns the work's result.
     * Blocks on the database, but not on the broker. The events that the work publishes on the connection are sent as soon
     * as the transaction commits. For a transaction that other code commits, Warren has to poll the outbox instead.
     *
     * <p>If the work throws an exception, the transaction is rolled back and the exception is rethrown.
     *
     * @throws SQLException if the work or the commit fails, or if the work caught an SQL error that aborted the
     *     transaction
     */
    public <T> T transact(Sql.Work<T> work) throws SQLException {
        return publisher.transact(database, work);
    }

    /**
     * Stores an event in the outbox as part of the caller's transaction. Blocks on the database, but not on the broker.
     *
     * <p>The event is sent in the background after the commit, and never after a rollback. It survives a crash or a
     * broker outage and is delivered at least once; Warren's consumers skip duplicates. Events can arrive in any order
     * unless they are {@linkplain Event#ordered() ordered}. If a handler calls this method, the handled message is
     * recorded as the event's cause.
     *
     * @param transaction a connection to the service's database, which the caller or {@link #transact} commits
     * @throws IllegalStateException if the connection is in auto-commit mode, is read-only, or is on another database
     *     or schema than Warren's tables
     * @throws IllegalArgumentException if the event's class was not passed to {@link WarrenBuilder#publishes}
     * @throws dev.warren.messaging.broker.MessageTooLargeException if the body exceeds 16 MiB or the headers are too
     *     large
     */
    public void publish(Connection transaction, Object event) throws SQLException {
        publish(transaction, event, Map.of());
    }

    /**
     * Like {@link #publish(Connection, Object)}, with AMQP headers. Handlers read them from
     * {@link MessageMetadata#headers()}.
     *
     * @throws IllegalArgumentException if a header's name is reserved for Warren, CloudEvents, tracing or the broker
     */
    public void publish(Connection transaction, Object event, Map<String, String> headers) throws SQLException {
        publisher.publish(transaction, event, headers, invocation.get());
    }

    /**
     * Publishes the reply to a saga's command from outside the command's handler, for example when a person has decided.
     * The saga then knows which step, item or iteration it answers, and ignores it if that iteration is over. Blocking and
     * exceptions are the same as for {@link #publish(Connection, Object)}.
     *
     * @param command the {@linkplain MessageMetadata#id() id} of the command, which its handler has stored; it is sent
     *     as the header {@code correlation_id}, and as the event's cause
     */
    public void reply(Connection transaction, UUID command, Object event) throws SQLException {
        publish(transaction, event, Map.of(Publisher.IN_REPLY_TO, command.toString()));
    }

    /**
     * Schedules an event as part of the caller's transaction. The event waits in the outbox, so it survives restarts,
     * and any running instance of the service publishes it within two seconds after it is due, or five if the service is
     * idle. Scheduled events are not ordered. Blocking and exceptions are the same as for
     * {@link #publish(Connection, Object)}.
     *
     * @return the id to pass to {@link #cancel}
     */
    public UUID publishAt(Instant due, Connection transaction, Object event) throws SQLException {
        return publishAt(due, transaction, event, Map.of());
    }

    /** Like {@link #publishAt(Instant, Connection, Object)}, with headers. */
    public UUID publishAt(Instant due, Connection transaction, Object event, Map<String, String> headers)
            throws SQLException {
        return publisher.publishAt(due, transaction, event, headers, invocation.get());
    }

    /**
     * Cancels a scheduled event as part of the caller's transaction. Blocks on the database.
     *
     * @param id the id that {@link #publishAt} returned
     * @return false if the event is already due or was already cancelled
     */
    public boolean cancel(Connection transaction, UUID id) throws SQLException {
        return publisher.cancel(transaction, id);
    }

    /**
     * Sends a request to the service that {@linkplain WarrenBuilder#answers answers} it. Never blocks. The request is
     * neither stored nor retried, and it fails immediately if the broker is unavailable.
     *
     * @param question the body of the request
     * @param deadline how long to wait for the reply, at least 1 ms
     * @return the reply; completes exceptionally with a {@link dev.warren.messaging.requests.RequestException} if the
     *     request fails or times out
     */
    public <Q, A> CompletableFuture<A> ask(Request<Q, A> request, Q question, Duration deadline) {
        return requests().ask(request, question, deadline);
    }

    /** Returns the client behind {@link #ask}. */
    public Requests requests() {
        return administration.onDemand().requests();
    }

    /**
     * Blocks until the service's queue is bound and this instance consumes from it. Events that are published before
     * the queue is bound for the first time do not reach the service. It also returns if a {@linkplain #recovery gap}
     * holds the queue, so that an operator can reach the console.
     *
     * <p>Warren continues to connect after a timeout, until it is closed. If {@code main} calls this and dies of it,
     * Warren no longer keeps the JVM running while it has no connection.
     *
     * @throws IllegalStateException if the timeout expires; the message contains the reason
     */
    public void awaitBroker(Duration timeout) throws InterruptedException {
        waits.awaitBroker(timeout);
    }

    /**
     * Blocks until all messages are handled, for tests and jobs. It returns when the outbox has no committed event that is
     * due, the service's queues are empty, and this instance has finished every message that it received. That includes
     * retries and the events that handlers publish. A {@linkplain #deadLetters dead letter} counts as finished.
     *
     * <p>It does not wait for the calls of sagas; see {@link #awaitSagaCalls}. Nor does it wait for events that are
     * scheduled for later, for {@linkplain HeldEvents held events}, or for handlers that are running in other instances
     * or services.
     *
     * <p>A test may truncate all tables afterwards, except {@code ordered_types} if it uses ordered events.
     *
     * @throws IllegalStateException if the timeout expires; the message lists what is still pending, and the last
     *     failure of a handler. Also at once, if a {@linkplain #recovery gap} holds the queues
     */
    public void awaitIdle(Duration timeout) throws InterruptedException {
        waits.awaitIdle(timeout);
    }

    /**
     * Like {@link #awaitIdle}, but also waits for the calls of sagas and their compensations: those that are running in
     * any instance, that wait for their turn, or that will be retried. It continues with the steps that follow them.
     *
     * <p>It does not wait for a sleep, for a reply from another service, for the retries of a parked instance, or for
     * the effects of a hand-written decider.
     *
     * @throws IllegalStateException if the timeout expires; the message names a saga and step that is still calling
     * @since 0.1.0
     */
    public void awaitSagaCalls(Duration timeout) throws InterruptedException {
        waits.awaitSagaCalls(timeout);
    }

    /**
     * Pauses a handler in this instance until {@link #resume} is called or the instance restarts. Running calls finish.
     * The handler's messages wait or go to other instances, and no attempt is counted. Without a dedicated queue they
     * cycle through the outbox, so give the handler one if you expect a large backlog.
     *
     * @param handler the handler's name, or the event's name for an unnamed handler
     * @throws IllegalArgumentException if there is no such handler
     */
    public void pause(String handler) throws InterruptedException {
        handlers().pause(handler);
    }

    /**
     * Resumes a {@linkplain #pause paused} handler. A handler without a dedicated queue receives its messages again
     * within 10 seconds.
     *
     * @throws IllegalArgumentException if there is no such handler
     */
    public void resume(String handler) {
        handlers().resume(handler);
    }

    private Handlers handlers() {
        return administration
                .handlers()
                .orElseThrow(() -> new IllegalArgumentException(
                        administration.service() + " uses a decider, so it has no handlers to pause or resume"));
    }

    /** Returns the service registry, which lists the running instances of all services. */
    public Registry registry() {
        return administration.registry();
    }

    /** Returns access to the ordered events that are waiting for an earlier event. */
    public HeldEvents heldEvents() {
        return administration.heldEvents();
    }

    /** Returns access to the messages that could not be handled, to inspect, edit, redrive or discard them. */
    public DeadLetters deadLetters() {
        return administration.deadLetters();
    }

    /** Returns access to the events that are missing after a restore, a fail-over or a move to another broker. */
    public Recovery recovery() {
        return administration.recovery();
    }

    /**
     * Gives Warren's own modules, such as the starters and the console, an internal part of this service. Applications
     * do not need it.
     *
     * @throws IllegalArgumentException if the service has no part of this type
     */
    public <T> T unwrap(Class<T> type) {
        if (type == Publisher.class) {
            return type.cast(publisher);
        } else if (type == CurrentInvocation.class) {
            return type.cast(invocation);
        } else if (type == Operations.class) {
            return type.cast(administration.onDemand().operations());
        }
        throw new IllegalArgumentException("Warren has no part of type " + type.getName());
    }

    /**
     * Returns the health of this instance by component, such as {@code database}, {@code broker} and {@code consuming}.
     * A healthy component has the value {@code up} or {@code yes}; other text describes its state or problem. Some
     * entries, such as {@code deadLetters}, are counts. Does not call the database or the broker.
     */
    public Map<String, Object> health() {
        return status.health().get();
    }

    /**
     * Returns whether this instance should receive traffic; use it for a readiness probe. It is not ready while the
     * database is unavailable, or while it is connected to the broker but cannot consume from its queue. It stays ready
     * during a broker outage, because published events wait in the outbox. It is false once {@link #close} is called.
     */
    public boolean isReady() {
        return status.isReady().getAsBoolean();
    }

    /**
     * Returns false if only a restart of the process can help; use it for a liveness probe. Warren starts a background
     * job again after any failure. This is false while a job of any service in the process has kept failing for 30
     * seconds, or if this service's start failed halfway. An outage of the database or the broker does not change it.
     */
    public boolean isAlive() {
        return status.isAlive().getAsBoolean();
    }

    /**
     * Stops the service and blocks until it has stopped. No new handler calls start. Running calls have
     * {@code messaging.handlers.shutdown-timeout} (default 10 seconds) to commit, and are then interrupted and rolled
     * back. Unhandled messages return to their queues. A request that is not answered within 2 seconds of the stop may
     * be handled again.
     *
     * <p>While the broker is available, it then sends the committed events that are due, for up to 12 seconds. If some
     * remain, it logs their number; they stay in the outbox for another instance or the next start. It also logs the
     * number of saga calls that are not done; {@link #awaitSagaCalls} waits for those.
     *
     * <p>Do not call it in a handler of an event or a request, whose message would be delivered again. Use
     * {@code new Thread(warren::stop).start()} there.
     */
    @Override
    public void close() throws InterruptedException {
        status.stop().run();
    }

    /**
     * Like {@link #close}, but without a checked exception: an interrupt does not end the wait, and is restored afterwards.
     *
     * {@snippet :
     * Runtime.getRuntime().addShutdownHook(new Thread(warren::stop));
     * }
     *
     * @throws IllegalStateException in the handler of an event, which would wait for itself
     * @since 0.1.0
     */
    public void stop() {
        if (invocation.get() != null) {
            throw new IllegalStateException(
                    "A handler cannot wait for its own service to stop, because its message would"
                            + " be delivered again. Use new Thread(warren::stop).start()");
        }
        // On another thread, so that an interrupt of the caller cannot end it halfway.
        CompletableFuture.runAsync(
                        () -> {
                            try {
                                close();
                            } catch (InterruptedException e) {
                                throw new IllegalStateException("The thread that stops Warren was interrupted", e);
                            }
                        },
                        Thread.ofPlatform().name("warren-stop").daemon(false)::start)
                .join();
    }
}
