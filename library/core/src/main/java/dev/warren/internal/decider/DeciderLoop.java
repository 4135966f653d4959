package dev.warren.internal.decider;

import dev.warren.internal.consume.MessageMeters;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.Route;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Machine;
import dev.warren.internal.health.ProgressMonitor;
import dev.warren.internal.health.Unfinished.Kind;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.publish.OutboxSweep;
import dev.warren.internal.publish.Outgoing;
import dev.warren.messaging.Commands;
import dev.warren.messaging.database.Transactions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The decider's thread. It takes whatever has arrived, up to a limit, and decides about it in one transaction.
 *
 * <p>While the database is unavailable, events wait unacknowledged and commands are refused at once. While the dependency
 * of the effects is down, events wait as well, but commands, results and deadlines continue.
 */
public final class DeciderLoop<K extends Comparable<K>, S, I, F> {
    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    /** How long the loop waits for inputs before it checks for deadlines. */
    private static final Duration TICK = Duration.ofMillis(200);

    private static final Duration LONGEST_REST = Duration.ofMillis(50);

    /** On a saturated machine, the loop works for a third of the time at most, unless batches are full. */
    private static final int REST = 2;

    /** A single input shows that nothing piles up, so a pause would only add latency. */
    private static final int SMALLEST_BEFORE_REST = 2;

    private final Machine machine;
    private final int batchSize;
    private final BatchTransaction<K, S, I, F> transaction;
    private final BatchExecution<I, S> execution;
    private final Deadlines<I, S> due;
    private Optional<DeadlineBarrier> barrier = Optional.empty();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Queue<Runnable> dryRuns = new ConcurrentLinkedQueue<>();
    private final Executor betweenBatches = dryRuns::add;
    final InputQueue<I, S> inputQueue;
    final DeadlineWatch<S, I> deadlines;
    public final Optional<EffectRunner<I, F>> effects;

    /** A field, so that a restart gives it back if there was no memory to do that at once. */
    private List<BatchInput<I, S>> unfinished = List.of();

    /** @throws IllegalArgumentException if {@code messaging.versions} names what cannot be published */
    public DeciderLoop(
            DeciderService<?, K, S, I, F> service,
            MessagingConfiguration configuration,
            BatchLoop.Infrastructure infrastructure,
            OutboxSweep outbox,
            MessageMeters meters) {
        machine = infrastructure.machine();
        batchSize = configuration.batchSize();
        Outgoing relay = infrastructure.outgoing();
        var messages = new EventMessages<>(
                service.participant(),
                service.contract().publishing(configuration.versions()),
                configuration.encoding());
        var outcomes = new Outcomes<I, S>(meters, machine.answerThreads());
        deadlines = new DeadlineWatch<>(infrastructure.database(), service.states(), relay, outbox);
        inputQueue = new InputQueue<>(relay, outbox, outcomes, machine, batchSize);
        effects = service.effects()
                .map(performer -> new EffectRunner<>(
                        performer,
                        configuration,
                        machine,
                        infrastructure.meters(),
                        (result, trace) -> inputQueue.add(new BatchInput.Result<>(
                                result, machine.tracing().deciding(result, trace)))));
        due = new Deadlines<>(service.states(), configuration.deadlineInterval(), machine.tracing());
        transaction = new BatchTransaction<>(
                service, messages, infrastructure.database(), machine, relay, due, effects, outcomes, deadlines);
        execution = new BatchExecution<>(transaction, inputQueue, batchSize, stopping);
    }

    /** @param orderedTypes the events that a saga applies in order */
    public Route route(Recipient recipient, String queue, Set<String> orderedTypes) {
        return new DeciderRoute<>(recipient, queue, transaction, inputQueue, betweenBatches, orderedTypes);
    }

    /** Keeps the deadlines behind the waiting messages, and reports those that wait for long. Call it before {@link #run}. */
    public void watchDeadlines(DeadlineBarrier messages, ProgressMonitor progress) {
        barrier = Optional.of(messages);
        due.waitBehind(messages);
        progress.add(Kind.DUE, () -> deadlines.unfinished(machine.now()));
        progress.add(Kind.DUE, messages::unfinished);
    }

    public Commands<I, S> commands() {
        return inputQueue;
    }

    /** Extends the deadlines by the service's downtime, and then accepts commands. The tables must exist. */
    public void open(DataSource database) {
        deadlines.countDowntime(Database.of(Transactions.of(database)), machine.now());
        inputQueue.open();
    }

    public @Nullable String databaseProblem() {
        return inputQueue.problem();
    }

    public long overdueDeadlines() {
        return deadlines.overdue();
    }

    public void expectDeadline() {
        deadlines.decided();
    }

    public boolean isIdle() {
        return deadlines.isIdle();
    }

    public DeciderPause newPause(DataSource database) {
        var service = transaction.service();
        return new DeciderPause(service.participant().name(), database, service.states(), deadlines);
    }

    /** Runs until it is stopped and has finished what it took. */
    public void run() throws InterruptedException {
        // Through the input queue, so that a deadline does not overtake the results and commands that wait there.
        barrier.ifPresent(
                it -> it.start((handler, time) -> inputQueue.addAction(() -> due.handledUntil(handler, time))));
        try {
            giveBackUnfinished();
            while (stopping.getCount() > 0 || !inputQueue.isEmpty()) {
                round(TICK);
                Optional.ofNullable(dryRuns.poll()).ifPresent(Runnable::run);
            }
        } finally {
            // Otherwise the loop is started again.
            if (isStopped()) {
                inputQueue.close("the service is stopping", null);
            }
        }
    }

    public boolean isStopped() {
        return stopping.getCount() == 0;
    }

    private void giveBackUnfinished() {
        if (!unfinished.isEmpty()) {
            inputQueue.giveBack(unfinished);
            unfinished = List.of();
        }
    }

    /** Takes no more commands, waits for running effects, and then has the loop finish what has arrived. */
    public void stop(Duration effectsLimit) throws InterruptedException {
        inputQueue.stop();
        barrier.ifPresent(DeadlineBarrier::stop);
        if (effects.isPresent()) {
            effects.get().close(effectsLimit);
        }
        stopping.countDown();
    }

    /**
     * Decides about one batch. Blocks for as long as the database is unavailable.
     *
     * @param wait for the first input; after it the batch may be empty, and then only deadlines are checked
     * @throws InterruptedException if the service stops before the batch is finished; the broker redelivers it
     */
    void round(Duration wait) throws InterruptedException {
        boolean takesDeliveries = takesDeliveries();
        due.deliveriesHeldBack(!takesDeliveries);
        var batch = inputQueue.take(batchSize, wait, takesDeliveries);
        unfinished = batch;
        Instant begun = machine.clock().instant();
        try {
            execution.finish(batch);
            unfinished = List.of();
        } catch (RuntimeException | Error e) {
            // This is the only thread that decides, so it continues whatever the failure was.
            log.error(
                    "A batch of {} inputs failed unexpectedly; the broker will redeliver its messages. Its unfinished"
                            + " commands fail, and its unfinished effect results are dropped. Fix the cause, and check"
                            + " the states that wait for an effect",
                    batch.size(),
                    e);
            execution.pause();
            return;
        } finally {
            giveBackUnfinished();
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
        return rest.compareTo(LONGEST_REST) < 0 ? rest : LONGEST_REST;
    }

    /** Deliveries ask for effects: while those cannot be performed, they wait in the queue and not in memory. */
    private boolean takesDeliveries() {
        effects.ifPresent(EffectRunner::startWaiting);
        return effects.map(EffectRunner::hasRoom).orElse(true);
    }
}
