package dev.warren.messaging.batch;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Commands;
import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.batch.ServiceRuntime.Service;
import dev.warren.messaging.broker.Backoff;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.effects.EffectRunner;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.Replays;
import dev.warren.messaging.outbox.Outgoing;
import dev.warren.messaging.replay.CatchUp;
import dev.warren.messaging.retry.FailedMessages.Failure;
import dev.warren.messaging.time.Machine;
import dev.warren.messaging.tracing.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Span;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one writing thread of a service. Takes whatever has arrived, up to a limit, decides about it in one transaction, commits,
 * acknowledges with one multiple-ack, and hands over what was said and asked.
 *
 * <p>A batch is finished as a whole before the next begins, and dead letters leave through the outbox like everything else: so
 * whatever lies below the batch's highest delivery tag is finished when that is acknowledged. A batch that is given up takes its
 * channels with it, so that no later acknowledgement can include it.
 *
 * <p>While the database is unavailable deliveries wait unacknowledged and are tried again; commands are refused at once. While the dependency of the
 * service's effects is down deliveries wait as well; commands, results and deadlines go on.
 *
 * <p>{@link ServiceRuntime} gives it a broker and a thread; whoever has neither drives it round by round. Deliveries and commands may come on any
 * thread; rounds are for one thread at a time.
 */
@API(status = INTERNAL)
public final class BatchLoop<E, K extends Comparable<K>, S, I, F> implements CatchUp.Handler {

    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    /** How long the loop waits for arrivals before it looks after confirms and deadlines. */
    private static final Duration TICK = Duration.ofMillis(50);

    /** The same while nobody waits for the outbox: what is confirmed then mostly leaves with the next batch, and takes no commit of its own. */
    private static final Duration IDLE_TICK = Duration.ofMillis(200);

    /** How often a busy service deletes the outbox rows that the broker has confirmed. */
    private static final Duration DELETION = Duration.ofMillis(250);

    /** On a saturated machine, the loop works for a third of the time at most, unless batches are full. */
    private static final int REST = 2;

    /** Smaller batches show that the service keeps up, so a pause would only add latency. */
    private static final int SMALLEST_BEFORE_REST = 8;

    private static final int TRIES = 5;

    /** How often an input is tried alone, while the database is available, before a lost connection is its own fault. */
    private static final int TRIES_WHILE_AVAILABLE = 3;

    /** After a fail-over a pool may hold many read-only connections, and each try discards one. */
    private static final int TRIES_WHILE_READ_ONLY = 50;

    public record Surroundings(Database database, Outgoing outgoing, Machine machine, MeterRegistry meters) {}

    private final Service<E, K, S, I, F> service;
    private final EventMessages<E> messages;
    private final Database database;
    private final Outgoing outgoing;
    private final Machine machine;
    private final int batchSize;
    private final Outcomes<I, S> outcomes;
    private final Deadlines<I, S> deadlines;
    private final BatchTransaction<K, S, I, F> transaction;
    private final BatchAcknowledgements acknowledgements;
    private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Queue<Runnable> errands = new ConcurrentLinkedQueue<>();
    private volatile Instant emptyUntil = Instant.MAX;

    final Intake<I, S> intake;
    final Housekeeping<S, I> housekeeping;

    final Optional<EffectRunner<I, F>> effects;

    /** @throws IllegalArgumentException if {@code messaging.versions} names what cannot be said */
    public BatchLoop(Service<E, K, S, I, F> service, MessagingConfiguration configuration, Surroundings surroundings) {
        this.service = service;
        this.messages = new EventMessages<>(
                service.participant(),
                service.contract().publishing(configuration.versions()),
                configuration.encoding());
        this.database = surroundings.database();
        this.outgoing = surroundings.outgoing();
        this.machine = surroundings.machine();
        this.batchSize = configuration.batchSize();
        this.outcomes = new Outcomes<>(surroundings.meters(), service.participant(), machine.answerThreads());
        this.housekeeping = new Housekeeping<>(database, service.states(), outgoing, configuration.outbox());
        this.intake = new Intake<>(outgoing, housekeeping, outcomes, machine, batchSize);
        this.acknowledgements = new BatchAcknowledgements(configuration.prefetch());
        this.deadlines = new Deadlines<>(service.states(), configuration.deadlineInterval(), machine.tracing());
        this.effects = service.effects()
                .map(performer -> new EffectRunner<>(
                        performer,
                        configuration,
                        machine,
                        surroundings.meters(),
                        (result, trace) -> intake.add(
                                new Arrival.Result<>(result, machine.tracing().deciding(result, trace)))));
        this.transaction = new BatchTransaction<>(
                service, messages, surroundings, deadlines, effects, outcomes, housekeeping, new Every(DELETION));
    }

    public Commands<I, S> commands() {
        return intake;
    }

    /** Takes a delivery for one of the next batches; never blocks. History is skipped by whoever does not learn from it. */
    @Override
    public void receive(Delivery delivery) {
        boolean isHistory = Replays.run(delivery.properties()).isPresent();
        if (isHistory && !service.participant().catchesUp()) {
            skip(delivery, () -> {});
        } else {
            var span = machine.tracing().processing(service.participant().queue(), delivery);
            intake.add(Arrival.of(messages.identified(delivery), messages, service.decider(), span));
        }
    }

    /** Takes a delivery that was read from a named handler's queue; never blocks. */
    void receive(Delivery delivery, Heard event, Span span, Routed routed) {
        intake.add(Arrival.of(delivery, () -> event, service.decider(), span, routed));
    }

    /** Takes a delivery that is not decided about, but copied to a retry queue or the dead letters; never blocks. */
    void fail(Delivery delivery, Failure failure) {
        intake.add(new Arrival.Unhandled<>(delivery, failure, Span.getInvalid()));
    }

    /** Takes a delivery about which nothing is to be decided; never blocks. */
    @Override
    public void skip(Delivery delivery, Runnable acknowledged) {
        intake.add(new Arrival.Skipped<>(delivery, acknowledged));
    }

    /** Handles dead letters between two batches, and rolls it back; see {@link Forecast.Trial}. */
    Future<List<String>> rehearse(List<DeadLetter> letters) {
        var rehearsal = new FutureTask<>(() -> new Rehearsal<>(transaction).failures(letters));
        errands.add(rehearsal);
        return rehearsal;
    }

    /** Takes commands from now on; the database must be prepared. */
    public void open() {
        intake.open();
    }

    /** Opens and goes from round to round until it is stopped and has finished what it took. */
    void run() throws InterruptedException {
        open();
        try {
            while (!isFinished()) {
                process(housekeeping.isDraining() || stopping.getCount() == 0 ? TICK : IDLE_TICK);
                Optional.ofNullable(errands.poll()).ifPresent(Runnable::run);
            }
        } finally {
            intake.close("the service is stopping", null);
            acknowledgements.send();
        }
    }

    /**
     * Takes no more commands, waits for effects under way, then has the loop finish what has arrived and empty the outbox, and end.
     *
     * @param until when the outbox is left as it is
     */
    void stop(Duration effectsLimit, Instant until) throws InterruptedException {
        intake.stop();
        if (effects.isPresent()) {
            effects.get().close(effectsLimit);
        }
        emptyUntil = until;
        stopping.countDown();
    }

    /** A message whose row is still there would be said again after the next start. */
    private boolean isFinished() {
        return stopping.getCount() == 0
                && intake.isEmpty()
                && (outgoing.isIdle() || machine.clock().instant().isAfter(emptyUntil));
    }

    /**
     * One batch from arrival to acknowledgement. Blocks for as long as the database is unavailable.
     *
     * @param wait for the first arrival; after it the batch may be empty, and then only deadlines and the outbox are looked after
     * @throws InterruptedException when the service is stopped before the batch can be finished: the broker has it again
     */
    public void round(Duration wait) throws InterruptedException {
        process(wait);
        acknowledgements.send();
    }

    /** A round whose acknowledgement may wait for later batches. */
    private void process(Duration wait) throws InterruptedException {
        var batch = intake.take(batchSize, wait, takesDeliveries());
        Instant begun = machine.clock().instant();
        boolean finished = false;
        try {
            finish(batch);
            finished = true;
        } catch (RuntimeException | Error e) {
            // Whatever it was, this is the only thread there is: it goes on.
            log.error(
                    "A batch of {} inputs failed unexpectedly; the broker will redeliver its messages",
                    batch.size(),
                    e);
            pause();
            return;
        } finally {
            if (finished) {
                acknowledgements.add(batch);
                acknowledgements.sendIfDue(machine.now());
            } else {
                acknowledgements.send();
                intake.giveBack(batch);
            }
        }
        var rest = rest(
                batch.size(), batchSize, Duration.between(begun, machine.clock().instant()));
        if (rest.isPositive() && machine.isSaturated()) {
            machine.happens(stopping, rest);
        }
    }

    /**
     * How long to pause after a batch if the processors are saturated. Larger batches cost less CPU time per input. After
     * a full batch, the next one is probably full already.
     */
    static Duration rest(int handled, int most, Duration took) {
        boolean isWorthIt = handled >= SMALLEST_BEFORE_REST && handled < most && took.isPositive();
        var rest = isWorthIt ? took.multipliedBy(REST) : Duration.ZERO;
        return rest.compareTo(TICK) < 0 ? rest : TICK;
    }

    /** Deliveries ask for effects: while those cannot be performed, they wait in the queue and not in memory. */
    private boolean takesDeliveries() {
        effects.ifPresent(EffectRunner::startWaiting);
        return effects.map(EffectRunner::hasRoom).orElse(true);
    }

    /**
     * Sees to it that a batch is finished whatever it meets: as a whole if that goes, otherwise one by one, until every arrival is handled, parked
     * or refused. Waits for the database as long as that takes.
     */
    private void finish(List<Arrival<I, S>> batch) throws InterruptedException {
        finishTogether(batch.stream()
                .filter(arrival -> !BatchTransaction.isSuspect(arrival))
                .toList());
        finishOneByOne(batch.stream().filter(BatchTransaction::isSuspect).toList());
    }

    private void finishTogether(List<Arrival<I, S>> arrivals) throws InterruptedException {
        var batch = arrivals;
        boolean due = housekeeping.expectsDeadlines() && deadlines.areDue(machine.now());
        int tries = 0;
        int lostConnections = 0;
        while (true) {
            try {
                // One time for both: where a clock is set forward, deadlines are moved before any can pass.
                Instant now = machine.now();
                housekeeping.run(now);
                transaction.commit(batch, due ? room(batch) : 0, now);
                recovered();
                return;
            } catch (SQLException | RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
                var kind = Failures.of(e);
                if (kind == Failures.OUTAGE) {
                    boolean outage = pauseIfOutage(e);
                    if (outage || Failures.isLostConnection(e)) {
                        // The commit may have succeeded, and no inbox keeps a command from being applied twice.
                        batch = batch.stream()
                                .filter(arrival -> !isRefused(arrival, e) && !Intake.isStale(arrival))
                                .toList();
                        if (outage || ++lostConnections == 1) {
                            continue;
                        }
                    }
                    kind = Failures.REJECTED;
                }
                if (kind != Failures.REJECTED) {
                    outcomes.meters.collisions.increment();
                }
                if (kind == Failures.REJECTED || ++tries == TRIES) {
                    log.warn(
                            "A batch of {} inputs failed, so each input is retried separately: {}",
                            batch.size(),
                            Failures.reason(e));
                    finishOneByOne(batch);
                    finishDeadlines(due ? room(batch) : 0);
                    return;
                }
            }
        }
    }

    /** So that no arrival is blamed for its neighbour, nor for a deadline. */
    private void finishOneByOne(List<Arrival<I, S>> arrivals) throws InterruptedException {
        for (var arrival : arrivals) {
            finishAlone(arrival);
        }
    }

    private void finishDeadlines(int room) throws InterruptedException {
        try {
            if (room > 0) {
                finishOneByOne(database.run(connection -> deadlines.find(connection, machine.now(), room)));
            }
        } catch (SQLException | RuntimeException e) {
            log.error("Could not query the database for expired deadlines: {}", Failures.reason(e));
        }
    }

    private void finishAlone(Arrival<I, S> one) throws InterruptedException {
        Arrival<I, S> arrival = null;
        int taken = 0;
        int failedWhileAvailable = 0;
        while (true) {
            try {
                arrival = arrival == null ? transaction.suspected(one, machine.now()) : arrival;
                transaction.commitAlone(arrival, machine.now());
                transaction.clear(one);
                recovered();
                return;
            } catch (SQLException | RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
                var kind = Failures.of(e);
                if (kind == Failures.OUTAGE) {
                    failedWhileAvailable = pauseIfOutage(e) ? 0 : failedWhileAvailable + 1;
                    if (isRefused(one, e)) {
                        return;
                    }
                    if (failedWhileAvailable < triesWhileAvailable(one, e)) {
                        continue;
                    }
                    failedWhileAvailable = 0;
                    kind = Failures.REJECTED;
                }
                if (kind == Failures.COLLISION) {
                    outcomes.meters.collisions.increment();
                    pause();
                } else if (kind == Failures.REJECTED || ++taken >= TRIES) {
                    var instead = giveUp(arrival == null ? one : arrival, e);
                    if (instead == null) {
                        return;
                    }
                    if (instead == arrival) {
                        pause();
                    }
                    arrival = instead;
                }
            }
        }
    }

    /** The result of an effect has no retry queue, so it gets further tries here after a time-out too. */
    private static int triesWhileAvailable(Arrival<?, ?> arrival, Throwable failure) {
        if (Failures.isReadOnly(failure)) {
            return TRIES_WHILE_READ_ONLY;
        }
        return Failures.isLostConnection(failure) || arrival instanceof Arrival.Result ? TRIES_WHILE_AVAILABLE : 1;
    }

    /** What to try instead of an arrival that fails even alone, or null if there is nothing more to be done about it. */
    private @Nullable Arrival<I, S> giveUp(Arrival<I, S> arrival, Throwable cause) {
        String reason = Failure.reasonOf(cause);
        return switch (arrival) {
            case Arrival.Event<I, S> event ->
                event.failed(failure(cause, reason).retried(service.decider().retries(event.input()), cause));
            // Its copy is the last resort: there is nothing to do but to try on.
            case Arrival.Unhandled<I, S> unhandled -> {
                log.error(
                        "Could not store a failed message for retry or as a dead letter; trying again: {}",
                        Failures.reason(cause));
                yield unhandled;
            }
            // Nothing is decided or stored for it.
            case Arrival.Skipped<I, S> skipped -> null;
            case Arrival.Command<I, S> command -> {
                outcomes.fail(command, cause instanceof Exception e ? e : new IllegalStateException(reason, cause));
                yield null;
            }
            case Arrival.Input<I, S> own -> {
                log.error("Input {} {}", own.name(), reason);
                Tracing.fail(own.span(), cause.getClass().getSimpleName());
                if (own instanceof Arrival.Due<I, S> due) {
                    deadlines.passOver(due.input(), machine.now());
                }
                yield null;
            }
        };
    }

    /** A contradiction, and values that the database does not take, stay so; anything else may pass. */
    private static Failure failure(Throwable cause, String reason) {
        boolean permanent = cause instanceof NonRetryableException || Failures.isAboutValues(cause);
        return permanent ? Failure.permanent(reason) : Failure.passing(reason);
    }

    /** Only a batch that is not full has room for deadlines: a backlog is worked off before anything is given up. */
    private int room(List<Arrival<I, S>> batch) {
        return housekeeping.deadlinesRun() ? batchSize - batch.size() : 0;
    }

    /** Returns false at once if the database is available in spite of the failure. */
    private boolean pauseIfOutage(Throwable failure) throws InterruptedException {
        Throwable cause = database.outage(failure).orElse(null);
        if (cause == null) {
            return false;
        }
        String diagnosis = Failures.describeOutage(cause);
        if (intake.trouble() == null) {
            log.warn("Consuming is paused and commands are rejected until the database recovers: {}", diagnosis);
        }
        intake.closeForOutage(diagnosis, cause);
        intake.forgetStale();
        housekeeping.suspendDeadlines();
        housekeeping.hurry();
        pause();
        return true;
    }

    private boolean isRefused(Arrival<I, S> arrival, Throwable cause) {
        if (arrival instanceof Arrival.Command<I, S> command) {
            String reason = intake.trouble() == null
                    ? "the database did not complete the transaction"
                    : "the database is unavailable";
            intake.refuse(command, reason, cause);
            return true;
        }
        return false;
    }

    private void pause() throws InterruptedException {
        acknowledgements.send();
        if (machine.happens(stopping, backoff.next())) {
            throw new InterruptedException("The service stopped before the batch was finished");
        }
    }

    private void recovered() {
        backoff.reset();
        if (intake.trouble() != null) {
            log.info("The database is available again; consuming resumes and commands are accepted");
            intake.open();
        }
    }
}
