package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.consume.OpenDeliveries;
import dev.warren.internal.consume.RetryQueueWatch;
import dev.warren.internal.consume.Route;
import dev.warren.internal.health.HealthSettings;
import dev.warren.internal.health.ProgressMonitor;
import dev.warren.internal.health.StoredWork;
import dev.warren.internal.health.Unfinished.Kind;
import dev.warren.internal.runtime.BrokerConnector;
import dev.warren.internal.runtime.Resources;
import dev.warren.internal.schema.Schema;
import dev.warren.messaging.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.messaging.MessagingConfiguration.OutboxConfiguration;
import dev.warren.messaging.MessagingConfiguration.RegistryConfiguration;
import dev.warren.messaging.batch.QueueConsumer;
import dev.warren.messaging.batch.ServiceRuntime;
import dev.warren.messaging.batch.ServiceRuntime.Service;
import dev.warren.messaging.broker.Bindings;
import dev.warren.messaging.broker.Connections;
import dev.warren.messaging.broker.Links;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.deadletters.DeadLetterSettings;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.handlers.Environment;
import dev.warren.messaging.handlers.HandlerSettings;
import dev.warren.messaging.handlers.Handlers;
import dev.warren.messaging.journal.JournalAge;
import dev.warren.messaging.journal.JournalReader;
import dev.warren.messaging.journal.Receiver;
import dev.warren.messaging.journal.Start;
import dev.warren.messaging.registry.Profile;
import dev.warren.messaging.registry.Registry;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Answering;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.RequestSettings;
import dev.warren.messaging.requests.Requests;
import dev.warren.messaging.retention.AgedRows;
import dev.warren.messaging.retention.Cleaner;
import dev.warren.messaging.retention.RetentionSettings;
import dev.warren.messaging.retry.UnknownTypes;
import dev.warren.messaging.time.DatabaseClock;
import dev.warren.messaging.time.Machine;
import dev.warren.messaging.topology.Declaration;
import dev.warren.messaging.topology.TopologySettings;
import dev.warren.messaging.tracing.Tracing;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The low-level API for running one service with a {@link Decider}, intended for framework integrations. Most
 * applications use {@link dev.warren.Warren#service} instead.
 *
 * <p>The broker and the database do not have to be available at startup. The service connects in the background, and
 * {@link #health} reports what it is waiting for. Call {@code serve}, {@link #requests} and {@link #answer} during
 * startup, before other threads use this object.
 */
@API(status = STABLE)
public final class Messaging implements AutoCloseable {

    /** The record classes that define all {@code messaging.*} settings. */
    public static final List<Class<? extends Record>> SETTINGS = List.of(
            MessagingConfiguration.class,
            OutboxConfiguration.class,
            RegistryConfiguration.class,
            MigrationsConfiguration.class,
            HandlerSettings.class,
            HealthSettings.class,
            DeadLetterSettings.class,
            RequestSettings.class,
            RetentionSettings.class,
            TopologySettings.class);

    private final Infrastructure infrastructure;
    private final MessagingConfiguration configuration;
    private final DeadLetterSettings deadLetterSettings;
    private final HandlerSettings handlerSettings;
    private final RetentionSettings retention;
    private final RequestSettings requestSettings;
    private final TopologySettings topology;
    private final Cleaner cleaner;
    private volatile Optional<JournalAge> journalAge = Optional.empty();
    private final ProgressMonitor progress;
    private final CountDownLatch tables = new CountDownLatch(1);
    private @Nullable ServiceRuntime<?, ?, ?, ?, ?> runtime;
    private @Nullable Participant participant;
    private Optional<Declaration> declaration = Optional.empty();
    private @Nullable BrokerConnector connector;
    private @Nullable Bindings bindings;
    private volatile Optional<Handlers> handlers = Optional.empty();
    private @Nullable Links links;
    private @Nullable Registry registry;
    private @Nullable DeadLetters deadLetters;
    private @Nullable RetryQueueWatch retryQueues;
    private Optional<Requests> requests = Optional.empty();
    private Optional<Answering> answering = Optional.empty();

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

    /** @deprecated Use {@link Infrastructure}. */
    @Deprecated
    public record Surroundings(
            ConnectionFactory broker,
            List<Address> nodes,
            DataSource database,
            Transactions transactions,
            List<AgedRows> aged,
            MeterRegistry meters,
            Tracing tracing,
            DatabaseClock clock) {

        public Surroundings(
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

    /** @deprecated Use {@link #Messaging(Settings.Source, Infrastructure)}. */
    @Deprecated
    public Messaging(Settings.Source settings, Surroundings given) {
        this(
                settings,
                new Infrastructure(
                        given.broker(),
                        given.nodes(),
                        given.database(),
                        given.transactions(),
                        given.aged(),
                        given.meters(),
                        given.tracing(),
                        given.clock()));
    }

    /**
     * Reads the settings. Does not connect to the broker or the database.
     *
     * @param settings provides the values of the {@link #SETTINGS}; a setting without a value has its default
     * @throws IllegalArgumentException if a setting is out of range
     */
    public Messaging(Settings.Source settings, Infrastructure infrastructure) {
        Connections.requireClient();
        configuration = Settings.read(MessagingConfiguration.class, settings);
        var schema = new Schema(configuration.schema());
        this.infrastructure = new Infrastructure(
                infrastructure.broker(),
                infrastructure.nodes(),
                schema.on(infrastructure.database()),
                schema.on(infrastructure.transactions()),
                infrastructure.aged(),
                infrastructure.meters(),
                infrastructure.tracing(),
                infrastructure.clock());
        deadLetterSettings = Settings.read(DeadLetterSettings.class, settings);
        handlerSettings = Settings.read(HandlerSettings.class, settings);
        retention = Settings.read(RetentionSettings.class, settings);
        requestSettings = Settings.read(RequestSettings.class, settings);
        topology = Settings.read(TopologySettings.class, settings);
        progress = new ProgressMonitor(
                Settings.read(HealthSettings.class, settings).stallThreshold());
        cleaner = new Cleaner(
                this.infrastructure.database(),
                Stream.concat(retention.tables().stream(), infrastructure.aged().stream())
                        .toList(),
                retention,
                infrastructure.clock(),
                infrastructure.meters());
        infrastructure.broker().setAutomaticRecoveryEnabled(false);
        infrastructure.broker().setTopologyRecoveryEnabled(false);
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

    /** Starts a service in the background. With an application, events go to its handlers first. */
    @API(status = API.Status.INTERNAL)
    public <E, K extends Comparable<K>, S, I, F> Commands<I, S> start(
            Service<E, K, S, I, F> service, Handlers.@Nullable Application application) {
        return start(service.participant(), service.contract(), Optional.of(service), application);
    }

    /** Starts a service that has handlers and no decider in the background. */
    @API(status = API.Status.INTERNAL)
    public <E> void start(Participant participant, Contract<E> contract, Handlers.Application application) {
        start(participant, contract, Optional.<Service<E, String, Object, Object, Object>>empty(), application);
    }

    private <E, K extends Comparable<K>, S, I, F> Commands<I, S> start(
            Participant service,
            Contract<E> contract,
            Optional<Service<E, K, S, I, F>> decider,
            Handlers.@Nullable Application application) {
        if (runtime != null) {
            throw new IllegalStateException("This Messaging instance already runs a service. Call serve only once");
        }
        String name = service.name();
        DataSource database = infrastructure.database();
        DatabaseClock clock = infrastructure.clock();
        MeterRegistry meters = infrastructure.meters();
        participant = service;
        if (topology.declare()) {
            declaration = Optional.of(new Declaration(participant, contract, topology.journal()));
        }
        ConnectionFactory broker = infrastructure.broker();
        Optional<Bindings.Declarer> declarer = declaration.map(it -> it::declareMissing);
        bindings = new Bindings(
                participant, configuration.managementUri(), broker, configuration.bindingsInterval(), clock, declarer);
        connector = new BrokerConnector(broker, infrastructure.nodes(), declaration.orElse(null), bindings);
        links = new Links(connector.link(name + " publishes", topology.journal()), connector.link(name + " consumes"));
        var machine = new Machine.Real(clock, infrastructure.tracing());
        var resources =
                new Resources(configuration, database, infrastructure.transactions(), links, bindings, meters, machine);
        var started = new ServiceRuntime<>(
                service, contract, decider, resources, this::isConsumedByPeer, (deliveries, sagas) -> {
                    retryQueues = deliveries.retryQueueWatch(served(links).consuming());
                    handlers = Optional.ofNullable(application)
                            .map(it -> newHandlers(it, contract, machine, deliveries, sagas));
                    return handlers.map(QueueConsumer.class::cast);
                });
        if (configuration.migrations().only()) {
            migrateAndEnd(started);
        }
        deadLetters = new DeadLetters(
                service,
                database,
                started::relay,
                started.dryRun(),
                new DeadLetters.Settings(retention.inbox(), deadLetterSettings.redriveRate(), contract.privacy()),
                clock);
        Gauge.builder("warren.dead.letters", deadLetters, DeadLetters::parked)
                .description(
                        "Parked dead letters: messages that could not be handled and wait to be redriven or discarded")
                .register(meters);
        progress.measure(meters);
        started.reportTo(progress, connector.deliveries());
        handlers.ifPresent(it -> progress.add(Kind.DUE, it::unfinished));
        progress.add(Kind.RETRIES, served(retryQueues)::overdue);
        progress.add(Kind.UNSENT, new StoredWork(service, database, clock, progress.threshold()));
        registry = new Registry(name, links, configuration.registry(), meters, clock);
        runtime = started;
        links.publishing().start();
        links.consuming().start();
        var publishes = contract.types().stream().filter(service::publishes).toList();
        Supplier<Profile> profile = () -> Profile.of(service, publishes, isReady());
        registry.describe(profile);
        started.start(() -> {
            prepared();
            served(registry).describe(profile);
        });
        registry.start();
        if (service.readsJournal() || (topology.declare() && topology.journal())) {
            journalAge = Optional.of(new JournalAge(links.consuming(), clock, meters));
            journalAge.ifPresent(JournalAge::start);
        }
        cleaner.start(() -> started.databaseTrouble() == null && clock.isShared());
        return started.commands();
    }

    @SuppressWarnings("deprecation") // the released record has a component for it
    private Handlers newHandlers(
            Handlers.Application application,
            Contract<?> contract,
            Machine machine,
            Deliveries deliveries,
            Route.Sagas sagas) {
        Participant service = served(participant);
        var environment = new Environment(
                service,
                infrastructure.database(),
                infrastructure.transactions(),
                machine,
                messages -> served(runtime).relay(messages),
                application.relayIfCommitted(),
                (delivery, event, span, routed) -> served(runtime).decide(delivery, event, span, routed));
        var source = new Handlers.Source(
                served(links).consuming(),
                served(bindings),
                new EventMessages<>(service, contract),
                new UnknownTypes(service, this::isConsumedByPeer));
        return new Handlers(
                application,
                environment,
                source,
                configuration,
                handlerSettings,
                infrastructure.meters(),
                deliveries,
                sagas);
    }

    private boolean isConsumedByPeer(String type) {
        return served(registry).instances().stream()
                .anyMatch(it -> it.service().equals(served(participant).name())
                        && it.profile().consumes().contains(type));
    }

    /** The tables are there. Nothing is given up, claimed or cleaned before it is known what time it is. */
    private void prepared() throws InterruptedException {
        infrastructure.clock().follow(infrastructure.database(), this::isIdle);
        served(deadLetters).start(served(links).consuming(), this::isIdle);
        served(retryQueues).start();
        progress.start();
        // Whoever has waited for the tables may submit a command at once.
        served(runtime).open();
        tables.countDown();
    }

    /**
     * Blocks until the service's tables are up to date. The timeout does not end the wait while a migration is running.
     *
     * @throws IllegalStateException if the database is unavailable until the timeout expires, or is not supported; the
     *     message contains the reason
     */
    public void awaitTables(Duration timeout) throws InterruptedException {
        var started = served(runtime);
        started.databaseRefused().thenRun(tables::countDown);
        while (!tables.await(timeout.toMillis(), TimeUnit.MILLISECONDS)
                || started.databaseRefused().isDone()) {
            if (!started.isMigrating()) {
                throw new IllegalStateException(
                        "%s cannot start: %s".formatted(served(participant).name(), started.databaseTrouble()));
            }
        }
    }

    private static <T> T served(@Nullable T part) {
        return Objects.requireNonNull(part, "The service has not been started. Call serve first");
    }

    /**
     * Ends the process, as {@code messaging.migrations.only} promises. An exception could not report success to an init
     * container, and after a failure the application's threads could keep the process alive.
     */
    private static void migrateAndEnd(ServiceRuntime<?, ?, ?, ?, ?> runtime) {
        try {
            runtime.migrate();
            System.exit(0);
        } catch (IllegalStateException e) {
            LoggerFactory.getLogger(Messaging.class).error("The process ends because {}", e.getMessage(), e.getCause());
            System.exit(1);
        } catch (InterruptedException e) {
            throw new IllegalStateException("The migration was interrupted before the tables were up to date", e);
        }
    }

    /** Starts and returns the client that sends requests to other services. Call it once, after {@code serve}. */
    public Requests requests(Formats formats) {
        var asking = new Requests(
                served(participant).name(),
                served(links).publishing(),
                formats,
                requestSettings,
                infrastructure.tracing());
        asking.measure(infrastructure.meters());
        asking.start();
        requests = Optional.of(asking);
        return asking;
    }

    /** @deprecated Use {@link #requests}. */
    @Deprecated
    public Requests asking(Formats formats) {
        return requests(formats);
    }

    /**
     * Starts handling requests from other services in the background. Call it once, after {@code serve}.
     *
     * @throws IllegalArgumentException if the handlers do not match {@link Participant#answers()}
     */
    public void answer(Formats formats, List<Answer<?, ?>> answers) {
        var started = new Answering(
                served(participant), served(links), formats, answers, requestSettings, infrastructure.tracing());
        started.measure(infrastructure.meters());
        started.start();
        answering = Optional.of(started);
    }

    /**
     * Returns a reader for the journal, the RabbitMQ stream that keeps at most a week and at most 5 GB of published
     * events, whichever limit is reached first. The reader uses a separate connection, and the caller starts and closes
     * it. Call this method after {@code serve}, for a service that
     * {@linkplain Participant#readsJournal() may read the journal}.
     */
    public JournalReader journal(Start start, int prefetch, Receiver receiver) {
        return new JournalReader(
                served(connector).link(served(participant).name() + " reads the journal"), start, prefetch, receiver);
    }

    @API(status = API.Status.INTERNAL)
    public Infrastructure infrastructure() {
        return infrastructure;
    }

    @API(status = API.Status.INTERNAL)
    public MessagingConfiguration configuration() {
        return configuration;
    }

    @API(status = API.Status.INTERNAL)
    public Participant participant() {
        return served(participant);
    }

    @API(status = API.Status.INTERNAL)
    public ProgressMonitor progress() {
        return progress;
    }

    @API(status = API.Status.INTERNAL)
    public OpenDeliveries openDeliveries() {
        return served(connector).deliveries();
    }

    /** Returns the running service, or empty before {@code serve} is called. */
    public Optional<ServiceRuntime<?, ?, ?, ?, ?>> runtime() {
        return Optional.ofNullable(runtime);
    }

    /** The service's handlers; empty if it has a decider. */
    @API(status = API.Status.INTERNAL)
    public Optional<Handlers> handlers() {
        return handlers;
    }

    /** Returns the service registry, or empty before {@code serve} is called. */
    public Optional<Registry> registry() {
        return Optional.ofNullable(registry);
    }

    /** Returns access to the service's dead letters, or empty before {@code serve} is called. */
    public Optional<DeadLetters> deadLetters() {
        return Optional.ofNullable(deadLetters);
    }

    /**
     * Returns a warning if this machine's clock differs from the database's clock, or empty otherwise. The service uses
     * the database's time in either case.
     */
    public Optional<String> clockWarning() {
        return Optional.ofNullable(infrastructure.clock().trouble());
    }

    /** @deprecated Use {@link #clockWarning}. */
    @Deprecated
    public Optional<String> clockTrouble() {
        return clockWarning();
    }

    /**
     * Returns whether this instance should receive traffic. It is not ready while the database is unavailable, or while
     * it is connected to the broker but cannot consume from its queue. It stays ready during a broker outage, because
     * commands are still accepted and their events wait in the outbox.
     */
    public boolean isReady() {
        return runtime != null && runtime.databaseTrouble() == null && !runtime.lacksTopology();
    }

    /**
     * Returns whether the service has no work in progress and none due soon. Tasks that poll the database can poll less
     * often while this is true.
     */
    public boolean isIdle() {
        return runtime != null && runtime.isAtRest();
    }

    /** @deprecated Use {@link #isIdle}. */
    @Deprecated
    public boolean isAtRest() {
        return isIdle();
    }

    /** Returns the health of this instance by component; see {@link dev.warren.Warren#health()}. */
    public Map<String, Object> health() {
        var serving = served(runtime);
        var details = serving.condition().inWords();
        serving.dependency().ifPresent(it -> details.put(it.name(), it.inWords()));
        progress.describe(details);
        details.put("clock", clockWarning().orElse("up"));
        details.put("deadLetters", served(deadLetters).parked());
        served(bindings).lastGap().ifPresent(gap -> details.put("queueGap", gap));
        Optional.of(serving.refusals()).filter(it -> !it.isEmpty()).ifPresent(it -> details.put("refused", it));
        served(retryQueues).problem().ifPresent(it -> details.put("retryQueues", it));
        served(registry).problem().ifPresent(it -> details.put("registry", it));
        declaration
                .flatMap(Declaration::requestsProblem)
                .or(() -> requests.flatMap(Requests::problem))
                .ifPresent(it -> details.put("requests", it));
        declaration.flatMap(Declaration::journalProblem).ifPresent(it -> details.put("journal", it));
        handlers.ifPresent(it -> it.describe(details));
        return details;
    }

    /** @deprecated Use {@link #health}. */
    @Deprecated
    public Map<String, Object> condition() {
        return health();
    }

    /**
     * Stops the service and blocks until it has stopped. The instance leaves the service registry, stops consuming,
     * finishes the work in progress and sends the committed events. Events that cannot be sent stay in the outbox.
     */
    @Override
    public void close() throws InterruptedException {
        progress.close();
        journalAge.ifPresent(JournalAge::close);
        infrastructure.clock().close();
        if (runtime != null) {
            served(registry).close();
            if (handlers.isPresent()) {
                handlers.get().close();
            }
            if (answering.isPresent()) {
                answering.get().close();
            }
            requests.ifPresent(Requests::close);
            cleaner.close();
            served(deadLetters).close();
            served(retryQueues).close();
            runtime.stop();
            runtime.owner().close();
        }
    }
}
