package dev.warren.messaging.runtime;

import dev.warren.messaging.Contract;
import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.Participant;
import dev.warren.messaging.batch.QueueConsumer;
import dev.warren.messaging.batch.Resources;
import dev.warren.messaging.batch.ServiceRuntime;
import dev.warren.messaging.batch.ServiceRuntime.Service;
import dev.warren.messaging.broker.Bindings;
import dev.warren.messaging.broker.Links;
import dev.warren.messaging.consume.Deliveries;
import dev.warren.messaging.consume.OpenDeliveries;
import dev.warren.messaging.consume.Outcome;
import dev.warren.messaging.consume.RetryQueueWatch;
import dev.warren.messaging.consume.Route;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.handlers.Environment;
import dev.warren.messaging.handlers.HandlerDefinition;
import dev.warren.messaging.handlers.Handlers;
import dev.warren.messaging.health.KnownQueues;
import dev.warren.messaging.health.ProgressMonitor;
import dev.warren.messaging.health.StoredWork;
import dev.warren.messaging.health.UnconsumedQueues;
import dev.warren.messaging.health.Unfinished.Kind;
import dev.warren.messaging.instances.Declared;
import dev.warren.messaging.instances.InstanceDeclarations;
import dev.warren.messaging.journal.JournalAge;
import dev.warren.messaging.journal.JournalReader;
import dev.warren.messaging.journal.Receiver;
import dev.warren.messaging.journal.Start;
import dev.warren.messaging.recovery.GapWatch;
import dev.warren.messaging.recovery.Recovery;
import dev.warren.messaging.recovery.RecoveryContext;
import dev.warren.messaging.recovery.Subscriber;
import dev.warren.messaging.registry.Profile;
import dev.warren.messaging.registry.Registry;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Answering;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Requests;
import dev.warren.messaging.retry.UnknownTypes;
import dev.warren.messaging.supervision.Lifecycle;
import dev.warren.messaging.supervision.Lifecycle.Phase;
import dev.warren.messaging.time.DatabaseClock;
import dev.warren.messaging.time.Machine;
import dev.warren.messaging.topology.Declaration;
import dev.warren.messaging.topology.JournalBindings;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The parts of one service, which it assembles and passes to the {@link Lifecycle}. */
@ApiStatus.Internal
public final class RunningService {

    /** The parts that need the runtime's path of deliveries. */
    private record Consumers(Deliveries deliveries, RetryQueueWatch retryQueues, Optional<Handlers> handlers) {}

    private final Engine engine;
    private final Dependencies dependencies;
    private final Lifecycle lifecycle;
    private final Participant participant;
    private final Contract<?> contract;
    private final Optional<Declaration> declaration;
    private final Bindings bindings;
    private final InstanceDeclarations instances;
    private final JournalBindings journalBindings;
    private final BrokerConnector connector;
    private final Deliveries messagePath;
    private final Links links;
    private final ServiceRuntime<?, ?, ?, ?, ?> runtime;
    private final RetryQueueWatch retryQueues;
    private final Optional<Handlers> handlers;
    private final DeadLetters deadLetters;
    private final Registry registry;
    private final GapWatch gaps;
    private final Recovery recovery;
    private final UnconsumedQueues unconsumed;
    private final CountDownLatch tables = new CountDownLatch(1);
    private volatile Optional<Requests> requests = Optional.empty();

    <E, K extends Comparable<K>, S, I, F> RunningService(
            Engine engine,
            Participant participant,
            Contract<E> contract,
            Optional<Service<E, K, S, I, F>> decider,
            Handlers.@Nullable Application application) {
        this.engine = engine;
        this.participant = participant;
        this.contract = contract;
        dependencies = engine.dependencies();
        lifecycle = engine.lifecycle();
        MessagingConfiguration configuration = engine.configuration();
        String name = participant.name();
        DatabaseClock clock = dependencies.clock();
        MeterRegistry meters = dependencies.meters();
        instances = new InstanceDeclarations(participant, dependencies.database());
        boolean hasJournal = engine.topology.journal();
        declaration = engine.topology.declare()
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
        bindings.keepBound(type -> instances
                .peers()
                .otherHandlers(Declared.Kind.HANDLER)
                .anyMatch(it -> it.name().isEmpty()
                        && it.type().equals(type)
                        && instances.peers().isRunning(it)));
        journalBindings = new JournalBindings(participant, contract, bindings.management());
        bindings.alsoCheck(connection -> {
            if (hasJournal && declaration.filter(Declaration::maintainsBindings).isEmpty()) {
                journalBindings.check(connection);
            }
        });
        connector =
                new BrokerConnector(dependencies.broker(), dependencies.nodes(), declaration.orElse(null), bindings);
        links = new Links(connector.link(name + " publishes", hasJournal), connector.link(name + " consumes"));
        var machine = new Machine.Real(clock, dependencies.tracing());
        var resources = new Resources(
                configuration, dependencies.database(), dependencies.transactions(), links, bindings, meters, machine);
        var consumers = new AtomicReference<Consumers>();
        runtime = new ServiceRuntime<>(
                participant, contract, decider, resources, lifecycle, type -> false, (deliveries, sagas) -> {
                    var made = new Consumers(
                            deliveries,
                            deliveries.retryQueueWatch(links.consuming()),
                            Optional.ofNullable(application).map(it -> newHandlers(it, machine, deliveries, sagas)));
                    consumers.set(made);
                    return made.handlers().map(QueueConsumer.class::cast);
                });
        Consumers made = Objects.requireNonNull(consumers.get());
        messagePath = made.deliveries();
        retryQueues = made.retryQueues();
        handlers = made.handlers();
        deadLetters = new DeadLetters(
                participant,
                dependencies.database(),
                runtime::relay,
                runtime.dryRun(),
                new DeadLetters.Settings(
                        engine.retention.inbox(), engine.deadLetterSettings.redriveRate(), contract.privacy()),
                clock);
        registry = new Registry(name, links, configuration.registry(), meters, clock);
        var recoverable = recoveryContext(made.deliveries());
        var own = new OwnDeclarations(participant);
        instances.declare(own.list(messagePath, recoverable));
        instances.observe(own);
        messagePath.shareWith(instances);
        handlers.ifPresent(it -> it.shareWith(instances));
        gaps = new GapWatch(
                recoverable,
                timeout -> runtime.awaitConsuming(timeout) == null && runtime.databaseTrouble() == null,
                meters);
        recovery = new Recovery(recoverable, gaps, runtime.dryRun());
        unconsumed = new UnconsumedQueues(
                new KnownQueues(participant, dependencies.database(), bindings.management()),
                links.consuming(),
                engine.progress().threshold());
    }

    private RecoveryContext recoveryContext(Deliveries deliveries) {
        var types = participant.consumes().stream().sorted().toList();
        var kept = engine.retention;
        return new RecoveryContext(
                participant,
                contract,
                types.stream()
                        .filter(type -> !participant.routes().replacesExchange(type))
                        .flatMap(type -> deliveries.routes(type).stream()
                                .filter(it -> !participant.routes().isReturnQueue(it.queue()))
                                .map(it -> new Subscriber(it.recipient(), type, it.queue())))
                        .toList(),
                types.stream()
                        .filter(type -> !engine.isJournalled(type, contract.privacy()))
                        .collect(Collectors.toSet()),
                engine.recoveryWarnings,
                engine.topology,
                Collections.min(List.of(kept.inbox(), kept.deadLetters(), kept.audit())),
                engine.recoverySettings,
                dependencies.database(),
                dependencies.clock(),
                links,
                instances,
                connector.deliveries(),
                runtime::relay);
    }

    @SuppressWarnings("deprecation") // the released record has a component for it
    private Handlers newHandlers(
            Handlers.Application application, Machine machine, Deliveries deliveries, Route.Sagas sagas) {
        var environment = new Environment(
                participant,
                dependencies.database(),
                dependencies.transactions(),
                machine,
                messages -> runtime.relay(messages),
                application.relayIfCommitted(),
                (delivery, event, span, routed) -> runtime.decide(delivery, event, span, routed));
        var source = new Handlers.Source(
                links.consuming(),
                bindings,
                new EventMessages<>(participant, contract),
                new UnknownTypes(participant, type -> false));
        var created = new Handlers(
                application,
                environment,
                source,
                engine.configuration(),
                engine.handlerSettings,
                dependencies.meters(),
                deliveries,
                (saga, queue) -> sagas.of(saga, queue)
                        .inOrder(application.handlers().stream()
                                .filter(it -> it.ordered() && it.name().equals(saga.name()))
                                .map(HandlerDefinition::type)
                                .collect(Collectors.toSet())));
        lifecycle.add(Phase.HANDLERS, created::close);
        return created;
    }

    /** Returns at once; the parts that need the tables start in the background. */
    void start() {
        measure();
        registry.describe(this::profile);
        lifecycle.add(Phase.CONNECTIONS, runtime.owner()::close);
        lifecycle.start(Phase.CONNECTIONS, links.consuming()::start, links.consuming()::close);
        lifecycle.start(Phase.CONNECTIONS, links.publishing()::start, links.publishing()::close);
        runtime.start(this::startOnTables);
        DatabaseClock clock = dependencies.clock();
        lifecycle.start(
                Phase.MAINTENANCE,
                () -> engine.cleaner.start(() -> runtime.databaseTrouble() == null && clock.isShared()),
                engine.cleaner::close);
        lifecycle.start(Phase.MONITORING, registry::start, registry::close);
        if (participant.readsJournal() || (engine.topology.declare() && engine.topology.journal())) {
            var journalAge = new JournalAge(links.consuming(), clock, dependencies.meters());
            lifecycle.start(Phase.MONITORING, journalAge::start, journalAge::close);
        }
    }

    /** The clock comes first, because nothing may be given up, claimed or cleaned before the time is known. */
    private void startOnTables() throws InterruptedException {
        DatabaseClock clock = dependencies.clock();
        lifecycle.start(Phase.MONITORING, () -> clock.follow(dependencies.database(), runtime::isAtRest), clock::close);
        lifecycle.start(Phase.MAINTENANCE, instances::start, instances::close);
        lifecycle.start(Phase.MAINTENANCE, gaps::start, gaps::close);
        lifecycle.start(Phase.MAINTENANCE, engine.indexes()::start, engine.indexes()::close);
        lifecycle.start(Phase.MAINTENANCE, retryQueues::start, retryQueues::close);
        lifecycle.start(
                Phase.MAINTENANCE, () -> deadLetters.start(links.consuming(), runtime::isAtRest), deadLetters::close);
        lifecycle.start(Phase.MONITORING, engine.progress()::start, engine.progress()::close);
        lifecycle.start(Phase.MONITORING, unconsumed::start, unconsumed::close);
        // A caller that has waited for the tables may submit a command at once.
        runtime.open();
        tables.countDown();
        registry.describe(this::profile);
    }

    private Profile profile() {
        return Profile.of(
                        participant,
                        contract.types().stream().filter(participant::publishes).toList(),
                        isReady())
                .withPaused(runtime.isPaused());
    }

    private void measure() {
        Gauge.builder("warren.dead.letters", deadLetters, DeadLetters::parked)
                .description(
                        "Parked dead letters: messages that could not be handled and wait to be redriven or discarded")
                .register(dependencies.meters());
        ProgressMonitor progress = engine.progress();
        progress.measure(dependencies.meters());
        runtime.reportTo(progress, connector.deliveries(), gaps);
        handlers.ifPresent(it -> progress.add(Kind.DUE, it::unfinished));
        progress.add(Kind.DUE, instances::unfinished);
        progress.add(Kind.RETRIES, retryQueues::overdue);
        progress.add(
                Kind.UNSENT,
                new StoredWork(participant, dependencies.database(), dependencies.clock(), progress.threshold()));
    }

    /** Blocks until the tables are up to date. The timeout does not end the wait while a migration is running. */
    public void awaitTables(Duration timeout) throws InterruptedException {
        runtime.databaseRefused().thenRun(tables::countDown);
        while (!tables.await(timeout.toMillis(), TimeUnit.MILLISECONDS)
                || runtime.databaseRefused().isDone()) {
            if (!runtime.isMigrating()) {
                throw new IllegalStateException(
                        "%s cannot start: %s".formatted(participant.name(), runtime.databaseTrouble()));
            }
        }
    }

    /** Starts and returns the client that sends requests. Call it once. */
    public Requests startRequests(Formats formats) {
        var client = new Requests(
                participant.name(), links.publishing(), formats, engine.requestSettings, dependencies.tracing());
        client.measure(dependencies.meters());
        lifecycle.start(Phase.REQUESTS, client::start, client::close);
        requests = Optional.of(client);
        return client;
    }

    /** Starts to handle requests. Call it once. */
    public void startAnswering(Formats formats, List<Answer<?, ?>> answers) {
        var answering =
                new Answering(participant, links, formats, answers, engine.requestSettings, dependencies.tracing());
        answering.measure(dependencies.meters());
        lifecycle.start(Phase.ANSWERS, answering::start, answering::close);
    }

    /** Returns a reader with its own connection, which the caller starts and closes. */
    public JournalReader journal(Start start, int prefetch, Receiver receiver) {
        return new JournalReader(connector.link(participant.name() + " reads the journal"), start, prefetch, receiver);
    }

    public boolean isReady() {
        return runtime.databaseTrouble() == null && !runtime.lacksTopology();
    }

    public Map<String, Object> health() {
        var details = runtime.condition().inWords();
        runtime.dependency().ifPresent(it -> details.put(it.name(), it.inWords()));
        engine.progress().describe(details);
        details.put("clock", Objects.requireNonNullElse(dependencies.clock().trouble(), "up"));
        details.put("deadLetters", deadLetters.parked());
        deadLetters.unfinishedErasures().ifPresent(it -> details.put("erasures", it));
        bindings.lastGap().ifPresent(gap -> details.put("queueGap", gap));
        gaps.describe(details);
        unconsumed.describe(details);
        messagePath.waitingForInstance().ifPresent(it -> details.put("instances", it));
        Optional.of(runtime.refusals()).filter(it -> !it.isEmpty()).ifPresent(it -> details.put("refused", it));
        retryQueues.problem().ifPresent(it -> details.put("retryQueues", it));
        registry.problem().ifPresent(it -> details.put("registry", it));
        declaration
                .flatMap(Declaration::requestsProblem)
                .or(() -> requests.flatMap(Requests::problem))
                .ifPresent(it -> details.put("requests", it));
        declaration
                .flatMap(Declaration::journalProblem)
                .or(journalBindings::problem)
                .ifPresent(it -> details.put("journal", it));
        handlers.ifPresent(it -> it.describe(details));
        if (runtime.isPaused()) {
            details.put("handlers", Map.of(participant.name(), "paused"));
            details.replace("consuming", "yes", "paused: by an operator");
        }
        return details;
    }

    public Participant participant() {
        return participant;
    }

    public Contract<?> contract() {
        return contract;
    }

    public ServiceRuntime<?, ?, ?, ?, ?> runtime() {
        return runtime;
    }

    /** Returns empty if the service has only a decider. */
    public Optional<Handlers> handlers() {
        return handlers;
    }

    public OpenDeliveries openDeliveries() {
        return connector.deliveries();
    }

    public Optional<Outcome.Failed> lastFailure() {
        return messagePath.lastFailure();
    }

    public UnconsumedQueues unconsumedQueues() {
        return unconsumed;
    }

    public InstanceDeclarations instances() {
        return instances;
    }

    public Links links() {
        return links;
    }

    public Registry registry() {
        return registry;
    }

    public Recovery recovery() {
        return recovery;
    }

    public DeadLetters deadLetters() {
        return deadLetters;
    }
}
