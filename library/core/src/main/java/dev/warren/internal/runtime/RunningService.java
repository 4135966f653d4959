package dev.warren.internal.runtime;

import dev.warren.internal.amqp.Bindings;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.Declaration;
import dev.warren.internal.amqp.JournalBindings;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.consume.OpenDeliveries;
import dev.warren.internal.consume.RetryQueueMigration;
import dev.warren.internal.deadletters.JdbcDeadLetters;
import dev.warren.internal.decider.Resources;
import dev.warren.internal.events.Machine;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.KnownQueues;
import dev.warren.internal.health.ProgressMonitor;
import dev.warren.internal.health.UnconsumedQueues;
import dev.warren.internal.health.Unfinished.Kind;
import dev.warren.internal.jdbc.Cleaner;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.jdbc.LargeTableIndexes;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.journal.JournalAge;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.StartPosition;
import dev.warren.internal.publish.OutboxTable;
import dev.warren.internal.publish.RecurringEvents;
import dev.warren.internal.publish.StoredWork;
import dev.warren.internal.recovery.GapWatch;
import dev.warren.internal.recovery.JournalRecovery;
import dev.warren.internal.recovery.RecoveryContext;
import dev.warren.internal.recovery.Subscriber;
import dev.warren.internal.requests.HeartbeatRegistry;
import dev.warren.internal.requests.RequestClient;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Versions;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.registry.Profile;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Creates the parts of one service, gives each what it uses, and reports their health. The {@link Engine} starts them.
 * Only the code that assembles a service may use this class.
 *
 * <p>A few parts are created elsewhere. {@link MessagePath} creates the relay, the sweep, {@code Deliveries} and the
 * decider's loop, and {@code SagaRuntime} the parts of the sagas. The engine creates the request client and the request
 * handlers after the other parts have started.
 */
public final class RunningService {

    public final Participant participant;
    public final Contract<?> contract;
    public final MessagePath path;
    public final Consumers consumers;

    /** Empty if the service has only a decider. */
    public final Optional<Handlers> handlers;

    public final InstanceDeclarations instances;
    public final JdbcDeadLetters deadLetters;
    public final HeartbeatRegistry registry;
    public final JournalRecovery recovery;
    public final UnconsumedQueues unconsumedQueues;
    final RetryQueueMigration retryQueues;
    final StrandedRetries strandedRetries;
    public final GapWatch gaps;
    final Cleaner cleaner;
    final LargeTableIndexes indexes;
    final Optional<JournalAge> journalAge;
    volatile Optional<RequestClient> requests = Optional.empty();
    private final EngineSettings settings;
    private final Dependencies dependencies;
    private final ProgressMonitor progress;
    private final Optional<Declaration> declaration;
    private final Bindings bindings;
    private final JournalBindings journalBindings;
    private final BrokerConnector connector;
    private final BrokerConnections links;
    final CountDownLatch tables = new CountDownLatch(1);

    <E, K extends Comparable<K>, S, I, F> RunningService(
            ServiceDefinition<E, K, S, I, F> definition,
            InstanceDeclarations instances,
            EngineSettings settings,
            Dependencies dependencies,
            ProgressMonitor progress) {
        this.settings = settings;
        this.dependencies = dependencies;
        this.progress = progress;
        participant = definition.participant();
        contract = definition.contract();
        MessagingConfiguration configuration = settings.messaging();
        String name = participant.name();
        DatabaseClock clock = dependencies.clock();
        MeterRegistry meters = dependencies.meters();
        this.instances = instances;
        boolean hasJournal = settings.topology().journal();
        declaration = settings.topology().declare()
                ? Optional.of(new Declaration(participant, contract, hasJournal))
                : Optional.empty();
        Optional<Bindings.Declarer> declarer = declaration.map(it -> it::declareMissing);
        bindings = new Bindings(
                participant,
                configuration.managementUri(),
                dependencies.broker(),
                configuration.bindingsInterval(),
                clock,
                declarer);
        // A second database must not change the bindings of the first.
        bindings.keepBound(key -> !mayConsume()
                || instances
                        .peers()
                        .otherHandlers(Declared.Kind.HANDLER)
                        .anyMatch(it -> it.name().isEmpty() && Versions.matches(key, it.type())));
        journalBindings = new JournalBindings(participant, contract, bindings.management());
        bindings.alsoCheck(connection -> {
            if (hasJournal && declaration.filter(Declaration::maintainsBindings).isEmpty()) {
                journalBindings.check(connection);
            }
        });
        connector =
                new BrokerConnector(dependencies.broker(), dependencies.nodes(), declaration.orElse(null), bindings);
        links = new BrokerConnections(
                connector.link(name + " publishes", hasJournal), connector.link(name + " consumes"));
        var machine = new Machine.Real(clock, dependencies.tracing());
        var resources = new Resources(
                configuration, dependencies.database(), dependencies.transactions(), links, bindings, meters, machine);
        path = new MessagePath(participant, definition.contract(), definition.decider(), resources);
        retryQueues = path.deliveries.retryQueueMigration(links.consuming());
        handlers = Optional.ofNullable(definition.handlers())
                .map(it ->
                        new Handlers(it, resources, settings.handlers(), path.deliveries, path.commits, path.decider));
        consumers = new Consumers(path, handlers);
        deadLetters = new JdbcDeadLetters(
                participant,
                dependencies.database(),
                path::relay,
                path.dryRun(),
                new JdbcDeadLetters.Settings(
                        settings.retention().inbox(), settings.deadLetters().redriveRate(), contract.privacy()),
                clock);
        deadLetters.observePauses(this::pausedHandlers);
        registry = new HeartbeatRegistry(name, links, configuration.registry(), meters, clock);
        var recoverable = recoveryContext(definition);
        instances.declare(new OwnDeclarations(participant).list(path.deliveries, recoverable));
        path.deliveries.shareWith(instances);
        handlers.ifPresent(it -> it.shareWith(instances, path.waitingRetries));
        gaps = new GapWatch(
                recoverable,
                timeout -> consumers.awaitConsuming(timeout) == null && path.databaseProblem() == null,
                meters);
        recovery = new JournalRecovery(recoverable, gaps, path.dryRun());
        unconsumedQueues = new UnconsumedQueues(
                new KnownQueues(participant, dependencies.database(), bindings.management()),
                links.consuming(),
                progress.threshold(),
                path.waitingRetries::describeFor);
        strandedRetries = new StrandedRetries(
                participant,
                dependencies.database(),
                links.consuming(),
                () -> path.relay.refusedKeys(participant.ownExchange()),
                queue -> StrandedRetries.decide(participant, queue, instances.peers(), gaps.brokerSince()));
        indexes = new LargeTableIndexes(dependencies.database(), configuration.migrations());
        indexes.add("outbox", "unsent", OutboxTable.UNSENT_INDEX);
        if (definition.hasRecurringEvents()) {
            indexes.add("outbox", "recurring", RecurringEvents.INDEX);
        }
        var expiring = Stream.concat(settings.retention().tables().stream(), dependencies.aged().stream());
        cleaner = new Cleaner(dependencies.database(), expiring.toList(), settings.retention(), clock, meters);
        journalAge = participant.readsJournal() || (declaration.isPresent() && hasJournal)
                ? Optional.of(new JournalAge(links.consuming(), clock, meters))
                : Optional.empty();
        measure();
    }

    private RecoveryContext recoveryContext(ServiceDefinition<?, ?, ?, ?, ?> definition) {
        var types = participant.consumes().stream().sorted().toList();
        var kept = settings.retention();
        return new RecoveryContext(
                participant,
                contract,
                types.stream()
                        .filter(type -> !participant.routes().replacesExchange(type))
                        .flatMap(type -> path.deliveries.routes(type).stream()
                                .filter(it -> !participant.routes().isReturnQueue(it.queue()))
                                .map(it -> new Subscriber(it.recipient(), type, it.queue())))
                        .toList(),
                definition.unjournalled(),
                definition.recoveryWarnings(),
                settings.topology(),
                Collections.min(List.of(kept.inbox(), kept.deadLetters(), kept.audit())),
                settings.recovery(),
                dependencies.database(),
                dependencies.clock(),
                links,
                instances,
                connector.deliveries(),
                path::relay);
    }

    private boolean mayConsume() {
        return gaps.mayConsume();
    }

    Profile profile() {
        return new Profile(
                isReady(),
                /* foreign= */ false,
                contract.types().stream().filter(participant::publishes).toList(),
                List.copyOf(participant.consumes()),
                List.copyOf(participant.answers()),
                Map.of(),
                consumers.isPaused(),
                /* checksTokens= */ false);
    }

    private void measure() {
        Gauge.builder("warren.dead.letters", deadLetters, DeadLetters::parked)
                .description(
                        "Parked dead letters: messages that could not be handled and wait to be redriven or discarded")
                .register(dependencies.meters());
        progress.measure(dependencies.meters());
        consumers.reportTo(progress, connector.deliveries(), gaps);
        handlers.ifPresent(it -> progress.add(Kind.DUE, it::unfinished));
        progress.add(Kind.DUE, instances::unfinished);
        progress.add(
                Kind.UNSENT,
                new StoredWork(
                        participant,
                        dependencies.database(),
                        dependencies.clock(),
                        progress.threshold(),
                        settings.messaging().outbox().claimAge()));
    }

    boolean mayClean() {
        return path.databaseProblem() == null && dependencies.clock().isShared();
    }

    void announceTables() {
        tables.countDown();
        registry.reportDeadLetters(deadLetters::parked);
        registry.describe(this::profile);
    }

    /** Records the ordered types and the sagas of this instance. A new ordered type must be bound first, by the consumers. */
    void declareToOtherInstances(ApplicationParts application, Duration timeout, Runnable startConsumers)
            throws SQLException, InterruptedException {
        var retry = new StartupRetry(timeout, path.stopping);
        var order = new OrderedTypes(
                participant, application.handlers(), path.deliveries.requiredOrder(), dependencies.clock());
        instances.declare(order.declarations());
        instances.declare(application.sagas());
        instances.observe(application.sagaReleases());
        retry.run(() -> {
            if (Sql.transact(dependencies.database(), order::hasNewType)) {
                startConsumers.run();
                consumers.awaitBroker(timeout);
            }
        });
        instances.observe(order);
        retry.run(instances::refresh);
    }

    /** Blocks until the tables are up to date. For a background thread, which is interrupted to end the wait. */
    public void awaitTables() throws InterruptedException {
        tables.await();
    }

    /** Blocks until the tables are up to date. The timeout does not end the wait while a migration is running. */
    void awaitTables(Duration timeout) throws InterruptedException {
        path.databaseRefused().thenRun(tables::countDown);
        while (!tables.await(timeout.toMillis(), TimeUnit.MILLISECONDS)
                || path.databaseRefused().isDone()) {
            if (!path.isMigrating()) {
                throw new IllegalStateException(
                        "%s cannot start: %s".formatted(participant.name(), path.databaseProblem()));
            }
        }
    }

    /** Returns a reader with its own connection, which the caller starts and closes. */
    public JournalReader journal(StartPosition start, int prefetch, JournalListener receiver) {
        return new JournalReader(connector.link(participant.name() + " reads the journal"), start, prefetch, receiver);
    }

    boolean isReady() {
        return path.databaseProblem() == null && !consumers.lacksTopology();
    }

    public Map<String, Object> health() {
        var details = consumers.condition().describe();
        path.dependency().ifPresent(it -> details.put(it.name(), it.describe()));
        progress.describe(details);
        details.put("clock", Objects.requireNonNullElse(dependencies.clock().problem(), "up"));
        details.put("deadLetters", deadLetters.parked());
        deadLetters.unfinishedErasures().ifPresent(it -> details.put("erasures", it));
        bindings.lastGap().ifPresent(gap -> details.put("queueGap", gap));
        gaps.describe(details);
        unconsumedQueues.describe(details);
        path.deliveries.waitingForInstance().ifPresent(it -> details.put("instances", it));
        Optional.of(path.refusals()).filter(it -> !it.isEmpty()).ifPresent(it -> details.put("refused", it));
        registry.problem().ifPresent(it -> details.put("registry", it));
        declaration
                .flatMap(Declaration::requestsProblem)
                .or(() -> requests.flatMap(RequestClient::problem))
                .ifPresent(it -> details.put("requests", it));
        declaration
                .flatMap(Declaration::journalProblem)
                .or(journalBindings::problem)
                .ifPresent(it -> details.put("journal", it));
        handlers.ifPresent(it -> it.describe(details));
        if (consumers.isPaused()) {
            details.put("handlers", Map.of(participant.name(), "paused"));
            details.replace("consuming", "yes", "paused: by an operator");
        }
        return details;
    }

    private Set<String> pausedHandlers() {
        return consumers.isPaused()
                ? Set.of(participant.name())
                : handlers.map(Handlers::paused).orElse(Set.of());
    }

    public OpenDeliveries openDeliveries() {
        return connector.deliveries();
    }
}
