package dev.warren.internal.runtime;

import dev.warren.internal.amqp.QueueDepths;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.consume.OpenDeliveries;
import dev.warren.internal.consume.QueueMovement;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.ServicePauses;
import dev.warren.internal.decider.DeadlineBarrier;
import dev.warren.internal.decider.DeciderPause;
import dev.warren.internal.decider.EffectRunner;
import dev.warren.internal.decider.Resources;
import dev.warren.internal.decider.RestoreStatus;
import dev.warren.internal.decider.ServiceStatus;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.health.ProgressMonitor;
import dev.warren.internal.health.Unfinished.Kind;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.journal.CatchUp;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.Gauge;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Consumes a service's queues, after the journal if it catches up, and passes the messages to its {@link MessagePath}. */
public final class Consumers {

    public final MessagePath path;
    final QueueDepths depths;
    final Optional<CatchUp> catchUp;
    private final Participant participant;
    private final Resources resources;
    private final Deliveries deliveries;
    private final ReconnectingConnection consuming;
    private final QueueReader listener;
    private final Optional<Handlers> handlers;
    private final Optional<DeciderPause> pause;
    private Optional<Sql.Work<List<String>>> firstCheck = Optional.empty();

    /** @param handlers have added their routes to the path; empty if the decider consumes all events */
    public Consumers(MessagePath path, Optional<Handlers> handlers) {
        this.path = path;
        this.handlers = handlers;
        participant = path.participant;
        resources = path.resources;
        deliveries = path.deliveries;
        consuming = resources.links().consuming();
        MessagingConfiguration configuration = resources.configuration();
        if (handlers.isEmpty()) {
            deliveries.addForAllTypes(path.deciderRoute(new Recipient(participant, null), participant.queue()));
        }
        pause = path.decider.filter(it -> handlers.isEmpty()).map(it -> it.newPause(resources.database()));
        listener = new QueueReader(
                consuming,
                participant.queue(),
                configuration.prefetch(),
                resources.bindings(),
                it -> deliveries.receive(participant.queue(), it));
        var journal = new CatchUp.Infrastructure(
                resources.links(),
                resources.bindings(),
                resources.database(),
                configuration.prefetch(),
                resources.machine().clock());
        catchUp = Optional.of(participant)
                .filter(it -> it.catchesUp() && !onlyPublishes())
                .map(it ->
                        new CatchUp(it, journal, handlers.map(Handlers::journal).orElseGet(deliveries::journal)));
        depths = new QueueDepths(
                consuming,
                Stream.concat(resources.bindings().queues().stream(), participant.routes().queues().stream())
                        .distinct()
                        .toList(),
                resources.meters());
        Gauge.builder("warren.consuming", this, it -> it.consumerProblem() == null ? 1 : 0)
                .description("1 while the service is consuming from its queue, otherwise 0")
                .register(resources.meters());
        pause.ifPresent(it -> it.measure(resources.meters()));
    }

    /** Such an instance leaves the queue and the journal to those that have the service's handlers. */
    private boolean onlyPublishes() {
        return handlers.isPresent() && participant.consumes().isEmpty();
    }

    /** Lets the monitor see the deadlines and the queues, and lets the work wait for a recovery. */
    public void reportTo(ProgressMonitor progress, OpenDeliveries open, RestoreStatus restore) {
        path.restore = restore;
        path.decider.ifPresent(it ->
                it.watchDeadlines(new DeadlineBarrier(participant, resources, deliveries, open, restore), progress));
        var queues = new TreeSet<>(participant.queues().keySet());
        queues.addAll(participant.routes().queues());
        queues.add(participant.deadQueue());
        Predicate<String> mayWait = queue -> catchUp.map(CatchUp::problem).isPresent()
                || restore.holdReason() != null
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

    List<String> checkTables() throws SQLException {
        List<String> problems = path.owner().register();
        if (problems.isEmpty() && firstCheck.isPresent()) {
            problems = Sql.transact(resources.database(), firstCheck.get());
        }
        if (problems.isEmpty()) {
            problems = new RenamedService(participant, resources.database()).takeOver();
        }
        if (problems.isEmpty() && pause.isPresent()) {
            pause.get().start();
        }
        return problems.isEmpty() && handlers.isPresent() ? handlers.get().checkStoredState() : problems;
    }

    /** Makes {@link #checkTables} refuse the start while this check has a result. Call it before the start. */
    void checkFirst(Sql.Work<List<String>> problems) {
        firstCheck = Optional.of(problems);
    }

    void start() {
        // The service's queue comes last, so that its notification finds the others started.
        handlers.ifPresent(Handlers::start);
        listener.start(
                onlyPublishes()
                        ? path.gate.closed()
                        : pause.map(it -> it.and(path.gate)).orElse(path.gate));
    }

    void close() throws InterruptedException {
        listener.close();
    }

    /** Returns why the service does not consume, or null if it does. */
    public @Nullable String consumerProblem() {
        String late = catchUp.map(CatchUp::problem).orElse(null);
        String listening = late != null ? late : listener.problem();
        String connecting = consuming.problem();
        String own = connecting != null ? connecting : listening;
        return own != null ? own : handlers.map(Handlers::consumerProblem).orElse(null);
    }

    /** Blocks until the service consumes from all its queues. Returns why it does not when the timeout expires, or null. */
    public @Nullable String awaitConsuming(Duration timeout) throws InterruptedException {
        return consuming.awaitNoProblem(this::consumerProblem, timeout);
    }

    /** Like {@link #awaitConsuming}, but throws {@link IllegalStateException} with the reason. */
    public void awaitBroker(Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        String problem = awaitConsuming(timeout);
        if (problem != null) {
            throw new IllegalStateException(
                    "%s did not start consuming within %s: %s".formatted(participant.name(), timeout, problem));
        }
        path.restore.awaitDecision(timeout.minusNanos(System.nanoTime() - began));
    }

    /** @throws IllegalStateException if the queues are held until an operator decides */
    public void requireNoHold() {
        path.restore.requireNoHold();
    }

    /** Returns whether the broker is available, but one of the service's queues is missing or not consumed yet. */
    public boolean lacksTopology() {
        return consuming.problem() == null && consumerProblem() != null;
    }

    public ServiceStatus condition() {
        return new ServiceStatus(
                path.databaseProblem(),
                consumerProblem(),
                path.relay.isBlocked(),
                path.isPublishing(),
                Optional.ofNullable(path.restore.holdReason())
                        .or(() -> path.decider.flatMap(it -> it.effects).map(EffectRunner::congestion))
                        .orElse(null),
                path.sweep.backlog(),
                path.sweep.capacity());
    }

    /** Returns whether an operator has paused the decider. */
    public boolean isPaused() {
        return pause.filter(DeciderPause::isPaused).isPresent();
    }

    /** Returns the pauses of a service that has only a decider. */
    public Optional<ServicePauses> deciderPauses() {
        return pause.map(it -> it.pauses);
    }

    /** Returns why the decider must not be paused. */
    public Optional<String> pauseRefusal() {
        return pause.flatMap(it -> it.refusal);
    }
}
