package dev.warren.messaging.batch;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Commands;
import dev.warren.messaging.Contract;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.Participant;
import dev.warren.messaging.States;
import dev.warren.messaging.broker.Bindings;
import dev.warren.messaging.broker.ConsumerGate;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.broker.Links;
import dev.warren.messaging.broker.Listener;
import dev.warren.messaging.broker.QueueDepths;
import dev.warren.messaging.broker.Waits;
import dev.warren.messaging.consume.Background;
import dev.warren.messaging.consume.Deliveries;
import dev.warren.messaging.consume.OpenDeliveries;
import dev.warren.messaging.consume.QueueMovement;
import dev.warren.messaging.consume.Route;
import dev.warren.messaging.consume.ServicePauses;
import dev.warren.messaging.database.Availability;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.database.TableOwner;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.effects.Dependency;
import dev.warren.messaging.effects.EffectRunner;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.health.ProgressMonitor;
import dev.warren.messaging.health.Unfinished.Kind;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.migrations.Migrations;
import dev.warren.messaging.outbox.OutboxSweep;
import dev.warren.messaging.outbox.Relay;
import dev.warren.messaging.outbox.SweptOutbox;
import dev.warren.messaging.replay.CatchUp;
import dev.warren.messaging.retry.UnknownTypes;
import dev.warren.messaging.supervision.Lifecycle;
import dev.warren.messaging.supervision.Lifecycle.Phase;
import dev.warren.messaging.supervision.Supervisor;
import dev.warren.messaging.time.Machine;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Span;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The path of a service's messages: its consumers, its decider and its outbox. It passes these parts to the
 * {@link Lifecycle}, which starts and stops them.
 */
@API(status = INTERNAL)
public final class ServiceRuntime<E, K extends Comparable<K>, S, I, F> {

    private static final Logger log = LoggerFactory.getLogger(ServiceRuntime.class);

    /** A call that takes longer is made again with its key after the next start. */
    static final Duration EFFECTS_AT_STOP = Duration.ofSeconds(4);

    /** The larger part of what {@link #stop} may take: what a batch has begun is better ended than interrupted. */
    static final Duration BATCHES_AT_STOP = Duration.ofSeconds(12);

    /** What a service brings: who it is, what it says and hears, how it decides and stores, and what it does outside. */
    public record Service<E, K extends Comparable<K>, S, I, F>(
            Participant participant,
            Contract<E> contract,
            Decider<K, S, I, F> decider,
            States<K, S, I> states,
            Optional<Effects<I, F>> effects) {}

    private final Participant participant;
    private final Resources resources;
    private final Lifecycle lifecycle;
    private final Preparation preparation;
    private final TableOwner owner;
    private final Link consuming;
    private final Relay relay;
    private final OutboxSweep sweep;
    private final Deliveries deliveries;
    private final ConsumerGate gate;
    private final Optional<DeciderLoop<K, S, I, F>> decider;
    private final QueueDepths depths;
    private final Listener listener;
    private final Optional<CatchUp> catchUp;
    private final Optional<QueueConsumer> handlers;
    private final Optional<DeciderPause> pause;
    private final Thread sweeping;
    private final Optional<Thread> deciding;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CompletableFuture<Instant> stopDeadline = new CompletableFuture<>();
    private volatile boolean isOpen;
    private volatile @Nullable Throwable startFailure;

    public ServiceRuntime(
            Service<E, K, S, I, F> service,
            MessagingConfiguration configuration,
            DataSource database,
            Transactions transactions,
            Links links,
            Bindings bindings,
            MeterRegistry meters,
            Machine machine) {
        this(
                service,
                configuration,
                database,
                transactions,
                links,
                bindings,
                meters,
                machine,
                type -> false,
                Optional.empty());
    }

    /**
     * @param consumedByPeer whether another instance of the service consumes a type
     * @param handlers consume the messages, if the service has no decider
     */
    public ServiceRuntime(
            Service<E, K, S, I, F> service,
            MessagingConfiguration configuration,
            DataSource database,
            Transactions transactions,
            Links links,
            Bindings bindings,
            MeterRegistry meters,
            Machine machine,
            Predicate<String> consumedByPeer,
            Optional<QueueConsumer> handlers) {
        this(
                service.participant(),
                service.contract(),
                Optional.of(service),
                new Resources(configuration, database, transactions, links, bindings, meters, machine),
                new Lifecycle(),
                consumedByPeer,
                (deliveries, sagas) -> handlers);
    }

    /**
     * @param service its decider, which executes the sagas if there are handlers; empty if it needs none
     * @param handlers adds the routes of the handlers and sagas; returns empty if the decider consumes all events
     */
    public ServiceRuntime(
            Participant participant,
            Contract<E> contract,
            Optional<Service<E, K, S, I, F>> service,
            Resources resources,
            Lifecycle lifecycle,
            Predicate<String> consumedByPeer,
            BiFunction<Deliveries, Route.Sagas, Optional<QueueConsumer>> handlers) {
        MessagingConfiguration configuration = resources.configuration();
        Machine machine = resources.machine();
        Database database = Database.of(resources.transactions());
        this.participant = participant;
        this.resources = resources;
        this.lifecycle = lifecycle;
        owner = new TableOwner(participant, resources.database());
        preparation = new Preparation(new Migrations(resources.database(), configuration.migrations()));
        consuming = resources.links().consuming();
        relay = new Relay(
                resources.links().publishing(),
                // Not a copy of a consumed event, and not one with personal data.
                message -> message.exchange().equals(participant.exchange(message.routingKey()))
                        && participant.isJournalled(message.routingKey(), contract.privacy()),
                configuration.outbox(),
                machine.tracing());
        sweep = new OutboxSweep(
                database.transactions(),
                new SweptOutbox(machine.clock(), configuration.outbox().claimAge()),
                relay,
                configuration.outbox(),
                (transaction, id, reason, now) ->
                        DeadLetters.park(transaction, participant, contract.privacy(), id, reason, now));
        sweeping = Waits.thread("outbox-sweep", this::isStopping, () -> sweep.run(machine));
        deliveries = new Deliveries(
                database.contextOf(participant, machine, sweep),
                new EventMessages<>(participant, contract),
                new UnknownTypes(participant, consumedByPeer),
                configuration,
                resources.meters(),
                new Background.Threads());
        // Without the application's transaction manager, which may wait until the service has started.
        gate = deliveries.suspendDuringOutages(
                () -> knownDatabaseProblem().isPresent(),
                () -> Availability.require(Transactions.of(resources.database())));
        var surroundings = new BatchLoop.Surroundings(database, relay, machine, resources.meters());
        decider = service.map(it -> new DeciderLoop<>(it, configuration, surroundings, sweep, deliveries.meters()));
        deciding = decider.map(it -> Waits.thread("batches", it::isStopped, it::run));
        this.handlers = handlers.apply(deliveries, this::deciderRoute);
        if (this.handlers.isEmpty()) {
            deliveries.addForAllTypes(deciderRoute(new Recipient(participant, null), participant.queue()));
        }
        pause = decider.filter(it -> this.handlers.isEmpty())
                .map(it -> new DeciderPause(
                        participant.name(),
                        resources.database(),
                        service.orElseThrow().states(),
                        it.deadlines));
        listener = new Listener(
                consuming,
                participant.queue(),
                configuration.prefetch(),
                resources.bindings(),
                this.handlers
                        .<Consumer<Delivery>>map(it -> it::receive)
                        .orElse(it -> deliveries.receive(participant.queue(), it)));
        var journal = new CatchUp.Surroundings(
                resources.links(),
                resources.bindings(),
                resources.database(),
                configuration.prefetch(),
                machine.clock());
        catchUp = Optional.of(participant)
                .filter(it -> it.catchesUp() && !onlyPublishes())
                .map(it -> new CatchUp(
                        it, journal, this.handlers.map(QueueConsumer::journal).orElseGet(deliveries::journal)));
        depths = new QueueDepths(
                consuming,
                Stream.concat(resources.bindings().queues().stream(), participant.routes().queues().stream())
                        .distinct()
                        .toList(),
                resources.meters());
        measure(resources.meters());
    }

    /** Such an instance leaves the queue and the journal to those that have the service's handlers. */
    private boolean onlyPublishes() {
        return handlers.isPresent() && participant.consumes().isEmpty();
    }

    private Route deciderRoute(Recipient recipient, String queue) {
        return decider.orElseThrow(ServiceRuntime::noDecider).route(recipient, queue);
    }

    private static IllegalStateException noDecider() {
        return new IllegalStateException("This service has no Decider, so it cannot process commands or store state");
    }

    /** From memory, so that no scrape waits for broker or database. */
    private void measure(MeterRegistry meters) {
        Gauge.builder("warren.publishing", this, it -> it.isPublishing() ? 1 : 0)
                .description("1 while the service can publish to the broker, 0 while messages accumulate in the outbox")
                .register(meters);
        Gauge.builder("warren.consuming", this, it -> it.listenerTrouble() == null ? 1 : 0)
                .description("1 while the service is consuming from its queue, otherwise 0")
                .register(meters);
        Gauge.builder("warren.database.available", this, it -> it.databaseTrouble() == null ? 1 : 0)
                .description("1 while the database accepts the service's transactions, 0 while it is unavailable")
                .register(meters);
        relay.measure(meters);
        pause.ifPresent(it -> it.measure(meters));
        resources.bindings().measure(meters);
        sweep.measure(meters, resources.machine().clock());
        Gauge.builder(
                        "warren.deadlines.overdue",
                        this,
                        it -> it.decider.map(loop -> loop.deadlines.overdue()).orElse(0))
                .description("Deadlines that have expired but are not processed yet, counted up to 1000")
                .register(meters);
    }

    /** Lets the monitor see the deadlines and the queues, and the deadlines wait for the queues. Call it before the start. */
    public void reportTo(ProgressMonitor progress, OpenDeliveries open) {
        reportTo(progress, open, RestoreStatus.NONE);
    }

    /** Also lets the deadlines of sagas wait for a recovery. */
    @ApiStatus.Internal
    public void reportTo(ProgressMonitor progress, OpenDeliveries open, RestoreStatus restore) {
        decider.ifPresent(it ->
                it.watchDeadlines(new DeadlineBarrier(participant, resources, deliveries, open, restore), progress));
        var queues = new TreeSet<>(participant.queues().keySet());
        queues.addAll(participant.routes().queues());
        queues.add(participant.deadQueue());
        Predicate<String> mayWait = queue -> catchUp.map(CatchUp::trouble).isPresent()
                || (isPaused() && queue.equals(participant.queue()))
                || handlers.filter(it -> it.mayWait(queue)).isPresent();
        progress.add(Kind.BACKLOG, new QueueMovement(queues, depths, open, mayWait));
        for (String queue : queues) {
            Gauge.builder("warren.queue.held", this, it -> open.count(queue) + it.deliveries.postponed(queue))
                    .tag("queue", queue)
                    .description("Messages that this instance has taken from a queue and has not finished")
                    .register(resources.meters());
        }
    }

    /** Returns the pauses of a service that has only a decider. */
    @ApiStatus.Internal
    public Optional<ServicePauses> deciderPauses() {
        return pause.map(it -> it.pauses);
    }

    /** Returns why the decider must not be paused. */
    @ApiStatus.Internal
    public Optional<String> pauseRefusal() {
        return pause.flatMap(it -> it.refusal);
    }

    /** Returns whether an operator has paused the decider. */
    @ApiStatus.Internal
    public boolean isPaused() {
        return pause.filter(DeciderPause::isPaused).isPresent();
    }

    public Commands<I, S> commands() {
        return decider.<Commands<I, S>>map(it -> it.intake)
                .orElse(command -> CompletableFuture.failedFuture(noDecider()));
    }

    /** Takes commands from now on; the tables must be there. */
    public void open() {
        if (!isOpen) {
            decider.ifPresent(it -> {
                it.deadlines.countDowntime(
                        Database.of(Transactions.of(resources.database())),
                        resources.machine().now());
                it.intake.open();
            });
            isOpen = true;
        }
    }

    /** Why the service cannot commit, or null if it can. */
    public @Nullable String databaseTrouble() {
        return knownDatabaseProblem().orElse(gate.problem());
    }

    private Optional<String> knownDatabaseProblem() {
        return Optional.ofNullable(startFailure)
                .map(it -> "the start failed: " + Failures.reason(it))
                .or(() -> Optional.ofNullable(preparation.trouble()))
                .or(() -> Optional.ofNullable(isOpen ? null : "database migrations have not finished yet"))
                .or(() -> decider.map(it -> it.intake.trouble()))
                .or(() -> Optional.ofNullable(sweep.outage()))
                .or(() -> Optional.ofNullable(deliveries.outages().cause()))
                .or(() -> handlers.map(QueueConsumer::databaseProblem));
    }

    /** Whether tables are being made or changed, which may take hours. */
    public boolean isMigrating() {
        return preparation.isUnderway();
    }

    /** Completes if the database is not PostgreSQL or holds state that this release cannot continue; see {@link #databaseTrouble}. */
    public CompletableFuture<Void> databaseRefused() {
        return preparation.refused;
    }

    /** Why nothing is heard, or null if the queue is consumed. */
    public @Nullable String listenerTrouble() {
        String late = catchUp.map(CatchUp::trouble).orElse(null);
        String listening = late != null ? late : listener.trouble();
        String connecting = consuming.trouble();
        String own = connecting != null ? connecting : listening;
        return own != null ? own : handlers.map(QueueConsumer::consumerProblem).orElse(null);
    }

    /** Blocks until the service consumes from all its queues. Returns why it does not when the timeout expires, or null. */
    public @Nullable String awaitConsuming(Duration timeout) throws InterruptedException {
        return consuming.awaitNoProblem(this::listenerTrouble, timeout);
    }

    /** Whether the broker is there, but what this service needs on it is not, or not heard yet. */
    public boolean lacksTopology() {
        return consuming.trouble() == null && listenerTrouble() != null;
    }

    /** Whether committed messages go out at this moment. */
    public boolean isPublishing() {
        return relay.isPublishing();
    }

    /** Describes the destinations for which the broker currently refuses messages. */
    public List<String> refusals() {
        return relay.refusals();
    }

    /** Takes over messages that somebody else has committed to the outbox; never blocks. */
    public void relay(List<Message> messages) {
        sweep.relay(messages);
    }

    /** @deprecated Sagas have a {@link Route}. */
    @Deprecated
    public void decide(Delivery delivery, Heard event, Span span, Routed routed) {
        RoutedAdapter.decide(
                deciderRoute(new Recipient(participant, routed.handler()), participant.queue()),
                delivery,
                event,
                span,
                routed);
    }

    /** Makes the service look for deadlines, because one may have been stored outside its batches. */
    public void expectDeadline() {
        decider.ifPresent(it -> it.deadlines.decided());
    }

    /** Whether nothing is under way or soon due, so that the database need hardly be asked. */
    public boolean isAtRest() {
        return sweep.isIdle() && decider.map(it -> it.deadlines.isIdle()).orElse(true);
    }

    public Forecast.Trial dryRun() {
        return deliveries.dryRun();
    }

    /** Handles dead letters and rolls it back; the reason of each that fails. */
    public Future<List<String>> rehearse(List<DeadLetter> letters) {
        return dryRun().of(letters);
    }

    public Optional<Dependency> dependency() {
        return decider.flatMap(it -> it.effects).map(EffectRunner::dependency);
    }

    public Condition condition() {
        return new Condition(
                databaseTrouble(),
                listenerTrouble(),
                relay.isBlocked(),
                isPublishing(),
                decider.flatMap(it -> it.effects).map(EffectRunner::congestion).orElse(null),
                sweep.backlog(),
                sweep.capacity());
    }

    /** Returns false if the start has failed halfway or a background job keeps failing, unless the service is stopped. */
    public boolean isAlive() {
        return (startFailure == null && Supervisor.PROCESS.isAlive()) || isStopping();
    }

    private boolean isStopping() {
        return stopping.getCount() == 0;
    }

    /**
     * Blocks until the tables are up to date, and does nothing else. It waits for an unavailable database.
     *
     * @throws IllegalStateException if a migration is broken or refused
     */
    public void migrate() throws InterruptedException {
        preparation.migrate(stopping);
    }

    /**
     * Starts everything in the background and returns at once: nothing needs to be up yet.
     *
     * @param prepared called once the tables are there
     */
    public void start(Waits.Task prepared) {
        lifecycle.start(Phase.RUNTIME, relay::start, relay::close);
        lifecycle.start(Phase.RUNTIME, depths::start, depths::close);
        lifecycle.start(Phase.STARTUP, Waits.thread("startup", () -> run(prepared))::start, stopping::countDown);
    }

    private void run(Waits.Task prepared) throws InterruptedException {
        if (startFailure != null) {
            return;
        }
        // Messages are consumed only once there is a database that can take them.
        preparation.run(stopping, this::checkTables);
        startOnce(() -> {
            prepared.run();
            open();
            lifecycle.start(Phase.RUNTIME, sweeping::start, this::stopSweep);
            lifecycle.add(Phase.RUNTIME, deliveries::close);
            deciding.ifPresent(it -> lifecycle.start(Phase.RUNTIME, it::start, this::stopDecider));
            listen();
        });
    }

    /** A second run would start some parts twice, so a failure here needs a restart of the process. */
    private void startOnce(Waits.Task parts) throws InterruptedException {
        if (startFailure != null) {
            return;
        }
        try {
            parts.run();
        } catch (InterruptedException e) {
            throw e;
        } catch (Throwable e) {
            startFailure = e;
            preparation.refused.complete(null);
            log.error(
                    "{} could not start, and its liveness check fails. Fix the cause and restart it",
                    participant.name(),
                    e);
        }
    }

    private List<String> checkTables() throws SQLException {
        List<String> problems = owner.register();
        if (problems.isEmpty() && pause.isPresent()) {
            pause.get().start();
        }
        return problems.isEmpty() && handlers.isPresent() ? handlers.get().checkStoredState() : problems;
    }

    public TableOwner owner() {
        return owner;
    }

    /** From the queue, at once or as soon as the service has caught up with what was said before it came. */
    private void listen() {
        catchUp.ifPresentOrElse(
                late -> {
                    Thread reading = Waits.thread("catch-up", () -> {
                        if (late.run()) {
                            startOnce(this::consume);
                        }
                    });
                    lifecycle.start(Phase.STARTUP, reading::start, late::stop);
                },
                this::consume);
    }

    private void consume() {
        lifecycle.start(
                Phase.RUNTIME,
                () -> {
                    // The service's queue comes last, so that its notification finds the others started.
                    handlers.ifPresent(QueueConsumer::start);
                    listener.start(
                            onlyPublishes()
                                    ? gate.closed()
                                    : pause.map(it -> it.and(gate)).orElse(gate));
                },
                listener::close);
    }

    /** Stops taking, finishes what was taken, publishes what was said, and leaves. Blocks for less than 18 seconds, usually for none. */
    public void stop() throws InterruptedException {
        lifecycle.stop();
        // The released constructors take connections that the caller has started.
        resources.links().publishing().close();
        consuming.close();
    }

    private void stopDecider() throws InterruptedException {
        Instant until = stopDeadline();
        decider.orElseThrow().stop(EFFECTS_AT_STOP);
        join(deciding.orElseThrow(), until);
    }

    private void stopSweep() throws InterruptedException {
        Instant until = stopDeadline();
        sweep.stop(until);
        join(sweeping, until);
    }

    /** The decider and the sweep share the time, which runs from the first call. */
    private Instant stopDeadline() {
        stopDeadline.complete(resources.machine().now().plus(BATCHES_AT_STOP));
        return stopDeadline.join();
    }

    /** The thread has not started if the stop came first. */
    private void join(Thread thread, Instant until) throws InterruptedException {
        if (thread.isAlive()) {
            thread.join(Duration.between(resources.machine().now(), until));
        }
    }
}
