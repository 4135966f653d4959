package dev.warren.internal.runtime;

import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.ConsumerGate;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.Background;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.Route;
import dev.warren.internal.consume.Trial;
import dev.warren.internal.deadletters.DeadLetterStore;
import dev.warren.internal.decider.BatchLoop;
import dev.warren.internal.decider.Database;
import dev.warren.internal.decider.DeciderLoop;
import dev.warren.internal.decider.DeciderService;
import dev.warren.internal.decider.Dependency;
import dev.warren.internal.decider.EffectRunner;
import dev.warren.internal.decider.Resources;
import dev.warren.internal.decider.RestoreStatus;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.internal.jdbc.TableOwner;
import dev.warren.internal.publish.CommitWatcher;
import dev.warren.internal.publish.OutboxDrain;
import dev.warren.internal.publish.OutboxSweep;
import dev.warren.internal.publish.Relay;
import dev.warren.internal.publish.SweptOutbox;
import dev.warren.internal.publish.WaitingRetries;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Supervisor;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.Commands;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The outbox, the routing of deliveries and the decider of one service. {@link Consumers} feed it from the queues. */
public final class MessagePath {

    private static final Logger log = LoggerFactory.getLogger(MessagePath.class);
    /** A call that takes longer is made again with its key after the next start. */
    static final Duration EFFECTS_AT_STOP = Duration.ofSeconds(4);

    /** The larger part of what a stop may take: what a batch has begun is better ended than interrupted. */
    static final Duration BATCHES_AT_STOP = Duration.ofSeconds(12);

    public final Participant participant;
    public final Deliveries deliveries;
    final Resources resources;
    public final Relay relay;
    public final CommitWatcher commits;
    final OutboxSweep sweep;
    final WaitingRetries waitingRetries;
    final ConsumerGate gate;
    final Optional<DeciderLoop<?, ?, ?, ?>> decider;
    final Thread sweeping;
    final Optional<Thread> deciding;
    private final Migrations migrations;
    private final SchemaSetup preparation;
    private final TableOwner owner;
    final CountDownLatch stopping = new CountDownLatch(1);
    private final CompletableFuture<Instant> stopDeadline = new CompletableFuture<>();
    volatile RestoreStatus restore = RestoreStatus.NONE;
    private volatile boolean isOpen;
    private volatile @Nullable Throwable startFailure;

    /** @param service its decider, which executes the sagas if there are handlers; empty if it needs none */
    public <E, K extends Comparable<K>, S, I, F> MessagePath(
            Participant participant,
            Contract<E> contract,
            Optional<DeciderService<E, K, S, I, F>> service,
            Resources resources) {
        MessagingConfiguration configuration = resources.configuration();
        Machine machine = resources.machine();
        Database database = Database.of(resources.transactions());
        this.participant = participant;
        this.resources = resources;
        owner = new TableOwner(participant, resources.database());
        migrations = new Migrations(resources.database(), configuration.migrations()).of(participant.name());
        preparation = new SchemaSetup(migrations);
        relay = new Relay(
                resources.links().publishing(),
                // Not a copy of a consumed event, and not one with personal data.
                message -> message.exchange().equals(participant.exchange(message.routingKey()))
                        && participant.isJournalled(message.routingKey(), contract.privacy()),
                configuration.outbox(),
                machine.tracing());
        commits = new CommitWatcher(
                resources.database(), relay, configuration.outbox().claimAge());
        sweep = new OutboxSweep(
                database.transactions(),
                new SweptOutbox(machine.clock(), configuration.outbox().claimAge(), () -> restore.holdsDelayedEvents()),
                relay,
                configuration.outbox(),
                (transaction, id, reason, now) ->
                        DeadLetterStore.park(transaction, participant, contract.privacy(), id, reason, now));
        sweeping = Waits.thread(
                "outbox-sweep", this::isStopping, () -> new OutboxDrain(sweep, machine).until(sweep.run(machine)));
        waitingRetries = new WaitingRetries(participant, resources.database(), machine.clock(), sweep);
        deliveries = new Deliveries(
                database.contextOf(participant, machine, relay),
                new EventMessages<>(participant, contract),
                configuration,
                resources.meters(),
                new Background.Threads());
        // Without the application's transaction manager, which may wait until the service has started.
        gate = deliveries.suspendDuringOutages(
                this::isSuspended, () -> Availability.require(Transactions.of(resources.database())));
        var infrastructure = new BatchLoop.Infrastructure(database, relay, machine, resources.meters());
        // The inbox ids depend on what the owner registers for this instance of the participant, not for an equal one.
        Optional<DeciderService<E, K, S, I, F>> own = service.map(it -> it.withParticipant(participant));
        decider = own.map(it -> new DeciderLoop<>(it, configuration, infrastructure, sweep, deliveries.meters()));
        deciding = decider.map(it -> Waits.thread("batches", it::isStopped, it::run));
        measure(resources.meters());
    }

    /** From memory, so that no scrape waits for broker or database. */
    private void measure(MeterRegistry meters) {
        Gauge.builder("warren.publishing", this, it -> it.isPublishing() ? 1 : 0)
                .description("1 while the service can publish to the broker, 0 while messages accumulate in the outbox")
                .register(meters);
        Gauge.builder("warren.database.available", this, it -> it.databaseProblem() == null ? 1 : 0)
                .description("1 while the database accepts the service's transactions, 0 while it is unavailable")
                .register(meters);
        relay.measure(meters);
        resources.bindings().measure(meters);
        sweep.measure(meters, resources.machine().clock());
        waitingRetries.measure(meters);
        Gauge.builder(
                        "warren.deadlines.overdue",
                        this,
                        it -> it.decider.map(DeciderLoop::overdueDeadlines).orElse(0L))
                .description("Deadlines that have expired but are not processed yet, counted up to 1000")
                .register(meters);
    }

    public Route deciderRoute(Recipient recipient, String queue) {
        return decider.orElseThrow(MessagePath::noDecider).route(recipient, queue, Set.of());
    }

    private static IllegalStateException noDecider() {
        return new IllegalStateException("This service has no Decider, so it cannot process commands or store state");
    }

    public BrokerConnections links() {
        return resources.links();
    }

    public Commands<?, ?> commands() {
        return decider.<Commands<?, ?>>map(DeciderLoop::commands)
                .orElse(command -> CompletableFuture.failedFuture(noDecider()));
    }

    /** Takes commands from now on; the tables must be there. */
    public void open() {
        if (!isOpen) {
            decider.ifPresent(it -> it.open(resources.database()));
            isOpen = true;
        }
    }

    /** Why the service cannot commit, or null if it can. */
    public @Nullable String databaseProblem() {
        return knownDatabaseProblem().orElse(gate.problem());
    }

    private boolean isSuspended() {
        if (knownDatabaseProblem().isPresent()) {
            restore.databaseIsUnavailable();
            return true;
        }
        return !restore.mayConsume();
    }

    private Optional<String> knownDatabaseProblem() {
        return Optional.ofNullable(startFailure)
                .map(it -> "the start failed: " + Failures.reason(it))
                .or(() -> Optional.ofNullable(preparation.problem()))
                .or(() -> Optional.ofNullable(isOpen ? null : "database migrations have not finished yet"))
                .or(() -> decider.map(DeciderLoop::databaseProblem))
                .or(() -> Optional.ofNullable(sweep.outage()))
                .or(() -> Optional.ofNullable(deliveries.outages().cause()));
    }

    /** Postpones the migrations while the check has a result. Call it before the start. */
    public void checkBeforeMigrations(Sql.Work<List<String>> problems) {
        migrations.checkFirst(problems);
    }

    /** Whether tables are being made or changed, which may take hours. */
    public boolean isMigrating() {
        return preparation.isUnderway();
    }

    /** Completes if the database is not PostgreSQL or holds state that this release cannot continue; see {@link #databaseProblem}. */
    public CompletableFuture<Void> databaseRefused() {
        return preparation.refused;
    }

    /** Whether committed messages go out at this moment. */
    public boolean isPublishing() {
        return relay.isPublishing();
    }

    /** Describes the destinations for which the broker currently refuses messages. */
    public List<String> refusals() {
        return relay.refusals();
    }

    /** Sends messages that the caller has committed to the outbox. Never blocks. */
    public void relay(List<Message> messages) {
        relay.send(messages);
    }

    /** Makes the service look for deadlines, because one may have been stored outside its batches. */
    public void expectDeadline() {
        decider.ifPresent(DeciderLoop::expectDeadline);
    }

    /** Whether nothing is under way or soon due, so that the database need hardly be asked. */
    public boolean isAtRest() {
        return sweep.isIdle() && decider.map(DeciderLoop::isIdle).orElse(true);
    }

    public Trial dryRun() {
        return deliveries.dryRun();
    }

    public Optional<Dependency> dependency() {
        return decider.flatMap(it -> it.effects).map(EffectRunner::dependency);
    }

    /** Returns false if the start has failed halfway or a background job keeps failing, unless the service is stopped. */
    public boolean isAlive() {
        return (startFailure == null && Supervisor.PROCESS.isAlive()) || isStopping();
    }

    /**
     * Blocks until the tables are up to date, and does nothing else. It waits for an unavailable database.
     *
     * @throws IllegalStateException if a migration is broken or refused
     */
    public void migrate() throws InterruptedException {
        preparation.migrate(stopping);
    }

    public TableOwner owner() {
        return owner;
    }

    /** Blocks until the tables are up to date and have passed the check, and then starts the parts. */
    void startAfterMigrations(SchemaSetup.Check check, Waits.Task parts) throws InterruptedException {
        if (startFailure == null) {
            preparation.run(stopping, check);
            startOnce(parts);
        }
    }

    /** A second run would start some parts twice, so a failure here needs a restart of the process. */
    void startOnce(Waits.Task parts) throws InterruptedException {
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

    void cancelStart() {
        stopping.countDown();
    }

    private boolean isStopping() {
        return stopping.getCount() == 0;
    }

    void stopDecider() throws InterruptedException {
        Instant until = stopDeadline();
        decider.orElseThrow().stop(EFFECTS_AT_STOP);
        join(deciding.orElseThrow(), until);
    }

    void stopSweep() throws InterruptedException {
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
