package dev.warren.messaging;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.decider.ServiceRuntime.Service;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.jdbc.AgedRows;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.StartPosition;
import dev.warren.internal.runtime.Dependencies;
import dev.warren.internal.runtime.Engine;
import dev.warren.internal.runtime.EngineSettings;
import dev.warren.internal.runtime.ServiceDefinition;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.recovery.Recovery;
import dev.warren.messaging.registry.Registry;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Requests;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The low-level API for running one service with a {@link Decider}, intended for framework integrations. Most
 * applications use {@link dev.warren.Warren#service} instead.
 *
 * <p>The broker and the database do not have to be available at startup. The service connects in the background, and
 * {@link #health} reports what it is waiting for. Call {@code serve}, {@link #requests} and {@link #answer} during
 * startup, before other threads use this object.
 *
 * @since 0.1.0
 */
public final class Messaging implements AutoCloseable {

    /** The record classes that define all {@code messaging.*} settings. */
    public static final List<Class<? extends Record>> SETTINGS = EngineSettings.GROUPS;

    private final Engine engine;

    /**
     * The resources that the application provides to the service.
     *
     * @param broker the connection factory; Warren turns off its automatic recovery and handles reconnection
     * @param nodes the addresses of the broker's nodes, which are tried in random order
     * @param database the service's PostgreSQL database
     * @param transactions runs the transactions in which states are loaded and stored
     * @param aged retention rules for the application's tables, which Warren applies together with its built-in rules
     * @param meters the registry for metrics
     * @param tracing creates the spans for messages and requests
     * @param clock the time source, which follows the database's clock
     */
    public record Infrastructure(
            ConnectionFactory broker,
            List<Address> nodes,
            DataSource database,
            Transactions transactions,
            List<AgedRows> aged,
            MeterRegistry meters,
            Tracing tracing,
            DatabaseClock clock) {

        /** Creates an infrastructure that uses plain JDBC transactions. */
        public Infrastructure(
                ConnectionFactory broker,
                List<Address> nodes,
                DataSource database,
                List<AgedRows> aged,
                MeterRegistry meters,
                Tracing tracing,
                DatabaseClock clock) {
            this(broker, nodes, database, Transactions.of(database), aged, meters, tracing, clock);
        }
    }

    /**
     * Reads the settings. Does not connect to the broker or the database.
     *
     * @param settings provides the values of the {@link #SETTINGS}; a setting without a value has its default
     * @throws IllegalArgumentException if a setting is out of range
     */
    public Messaging(Settings.Source settings, Infrastructure infrastructure) {
        engine = new Engine(
                settings,
                new Dependencies(
                        infrastructure.broker(),
                        infrastructure.nodes(),
                        infrastructure.database(),
                        infrastructure.transactions(),
                        infrastructure.aged(),
                        infrastructure.meters(),
                        infrastructure.tracing(),
                        infrastructure.clock()));
    }

    /** Starts a service that has no effects; see {@link #serve(Participant, Contract, Decider, States, Effects)}. */
    public <E, K extends Comparable<K>, S, I> Commands<I, S> serve(
            Participant participant, Contract<E> contract, Decider<K, S, I, Void> decider, States<K, S, I> states) {
        return start(new Service<>(participant, contract, decider, states, Optional.empty()), null);
    }

    /**
     * Starts the service in the background and returns immediately.
     *
     * @return accepts the service's commands; they fail with {@link UnavailableException} until the database is ready
     * @throws IllegalStateException if a service was already started with this object
     */
    public <E, K extends Comparable<K>, S, I, F> Commands<I, S> serve(
            Participant participant,
            Contract<E> contract,
            Decider<K, S, I, F> decider,
            States<K, S, I> states,
            Effects<I, F> effects) {
        return start(new Service<>(participant, contract, decider, states, Optional.of(effects)), null);
    }

    /**
     * Starts a service in the background. With an application, events go to its handlers first.
     *
     * @hidden
     */
    public <E, K extends Comparable<K>, S, I, F> Commands<I, S> start(
            Service<E, K, S, I, F> service, Handlers.@Nullable Application application) {
        return engine.start(
                new ServiceDefinition<>(service.participant(), service.contract(), Optional.of(service), application));
    }

    /**
     * Blocks until the service's tables are up to date. The timeout does not end the wait while a migration is running.
     *
     * @throws IllegalStateException if the database is unavailable until the timeout expires, or is not supported; the
     *     message contains the reason
     */
    public void awaitTables(Duration timeout) throws InterruptedException {
        engine.service().awaitTables(timeout);
    }

    /** Starts and returns the client that sends requests to other services. Call it once, after {@code serve}. */
    public Requests requests(Formats formats) {
        return engine.startRequests(formats);
    }

    /**
     * Starts handling requests from other services in the background. Call it once, after {@code serve}.
     *
     * @throws IllegalArgumentException if the handlers do not match {@link Participant#answers()}
     */
    public void answer(Formats formats, List<Answer<?, ?>> answers) {
        engine.startAnswering(formats, answers);
    }

    /**
     * Returns a reader for the journal, the RabbitMQ stream that keeps at most a week and at most 5 GB of published
     * events, whichever limit is reached first. The reader uses a separate connection, and the caller starts and closes
     * it. Call this method after {@code serve}, for a service that
     * {@linkplain Participant#readsJournal() may read the journal}.
     */
    public JournalReader journal(StartPosition start, int prefetch, JournalListener receiver) {
        return engine.service().journal(start, prefetch, receiver);
    }

    /** @hidden */
    public Infrastructure infrastructure() {
        Dependencies it = engine.dependencies();
        return new Infrastructure(
                it.broker(),
                it.nodes(),
                it.database(),
                it.transactions(),
                it.aged(),
                it.meters(),
                it.tracing(),
                it.clock());
    }

    /** @hidden */
    public Engine engine() {
        return engine;
    }

    /** @hidden */
    public MessagingConfiguration configuration() {
        return engine.configuration();
    }

    /** @hidden */
    public Participant participant() {
        return engine.service().participant;
    }

    /** @hidden */
    public Contract<?> contract() {
        return engine.service().contract;
    }

    /** @hidden */
    public boolean isPaused() {
        return engine.started().filter(it -> it.consumers.isPaused()).isPresent();
    }

    /** Returns the service registry, or empty before {@code serve} is called. */
    public Optional<Registry> registry() {
        return engine.started().map(it -> it.registry);
    }

    /**
     * Asks the broker how many messages are ready in a queue, and blocks until it replies.
     *
     * @throws IOException if the broker is unavailable, has no such queue, or hides it from this service's user
     */
    public long queueLength(String queue) throws IOException {
        Channel channel = engine.service().path.links().consuming().channel();
        try {
            return channel.messageCount(queue);
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    /** Returns access to the service's dead letters, or empty before {@code serve} is called. */
    public Optional<DeadLetters> deadLetters() {
        return engine.started().map(it -> it.deadLetters);
    }

    /** Returns access to the service's missing events, or empty before {@code serve} is called. */
    public Optional<Recovery> recovery() {
        return engine.started().map(it -> it.recovery);
    }

    /**
     * Returns a warning if this machine's clock differs from the database's clock, or empty otherwise. The service uses
     * the database's time in either case.
     */
    public Optional<String> clockWarning() {
        return Optional.ofNullable(engine.dependencies().clock().trouble());
    }

    /**
     * Returns whether this instance should receive traffic. It is not ready while the database is unavailable, or while
     * it is connected to the broker but cannot consume from its queue. It stays ready during a broker outage, because
     * commands are still accepted and their events wait in the outbox.
     */
    public boolean isReady() {
        return engine.isReady();
    }

    /**
     * Returns whether the service has no work in progress and none due soon. Tasks that poll the database can poll less
     * often while this is true.
     */
    public boolean isIdle() {
        return engine.started().filter(it -> it.path.isAtRest()).isPresent();
    }

    /** Returns the health of this instance by component; see {@link dev.warren.Warren#health()}. */
    public Map<String, Object> health() {
        return engine.service().health();
    }

    /**
     * Stops the service and blocks until it has stopped. The instance leaves the service registry, stops consuming,
     * finishes the work in progress and sends the committed events. Events that cannot be sent stay in the outbox.
     */
    @Override
    public void close() throws InterruptedException {
        engine.lifecycle().stop();
    }
}
