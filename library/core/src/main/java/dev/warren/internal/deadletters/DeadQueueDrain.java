package dev.warren.internal.deadletters;

import dev.warren.internal.amqp.ConsumerGate;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.QueueReader.Upkeep;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves what comes to a service's dead queue into its table: stored first, then acknowledged. A message that comes again finds its
 * row; what the database cannot take now stays in the queue and comes again.
 */
final class DeadQueueDrain implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DeadQueueDrain.class);
    private static final int AT_ONCE = 100;
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int TICKS_WHILE_BUSY = 10;
    private static final int TICKS_AT_REST = 30;
    private static final Duration STOP = Duration.ofSeconds(1);

    private final ProblemLog problems = new ProblemLog(log);
    private final DeadLetterStore letters;
    private final QueueReader listener;
    private final BooleanSupplier isAtRest;
    private final Thread thread;
    private final LinkedBlockingQueue<Delivery> waiting = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> stopping = new CompletableFuture<>();
    private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));
    private volatile boolean isOutage;

    DeadQueueDrain(ReconnectingConnection link, String queue, DeadLetterStore letters, BooleanSupplier isAtRest) {
        this.isAtRest = isAtRest;
        this.letters = letters;
        this.listener = new QueueReader(link, queue, AT_ONCE, new Upkeep() {}, waiting::add);
        this.thread = Waits.thread("dead-letters", this::run);
    }

    void start(BooleanSupplier isHeld) {
        listener.start(
                new ConsumerGate(() -> isOutage || isHeld.getAsBoolean(), letters::settle, channel -> waiting.size()));
        thread.start();
    }

    private void run() throws InterruptedException {
        boolean isCounted = false;
        for (long tick = 1; !stopping.isDone(); tick++) {
            List<Delivery> batch = take();
            // What another instance has stored is counted later.
            boolean isQuiet = batch.isEmpty()
                    && isCounted
                    && !isOutage
                    && letters.parked() == 0
                    && letters.unfinishedErasures().isEmpty();
            if (!isQuiet || tick % (isAtRest.getAsBoolean() ? TICKS_AT_REST : TICKS_WHILE_BUSY) == 0) {
                try {
                    drain(batch);
                } catch (Error e) {
                    // The job is started again without this batch, so the broker must deliver it again.
                    batch.forEach(delivery -> ReconnectingConnection.abort(delivery.channel()));
                    throw e;
                }
                isCounted = batch.isEmpty();
            }
            continueErasures();
        }
    }

    /** Works for a tick at most, so that new dead letters do not wait. */
    private void continueErasures() {
        long until = System.nanoTime() + TICK.toNanos();
        try {
            boolean hasMore = !isOutage;
            while (hasMore) {
                hasMore = letters.continueErasures()
                        && waiting.isEmpty()
                        && !stopping.isDone()
                        && System.nanoTime() - until < 0;
            }
            problems.ended("erasing", "The search of the dead letters for erased persons continues");
        } catch (SQLException | RuntimeException e) {
            problems.occurred(
                    "erasing",
                    "The search of the dead letters for an erased person failed and will be retried: "
                            + Failures.reason(e));
        }
    }

    private List<Delivery> take() throws InterruptedException {
        var batch = new ArrayList<Delivery>();
        Delivery first = waiting.poll(TICK.toMillis(), TimeUnit.MILLISECONDS);
        if (first != null) {
            batch.add(first);
            waiting.drainTo(batch, AT_ONCE - 1);
        }
        return batch;
    }

    private void drain(List<Delivery> batch) throws InterruptedException {
        try {
            if (batch.isEmpty()) {
                letters.settle();
            } else {
                letters.store(batch);
                batch.forEach(Delivery::acknowledge);
            }
            isOutage = false;
            backoff.reset();
            problems.ended("storing", "Dead letters can be stored again");
        } catch (SQLException | RuntimeException e) {
            isOutage = new FailurePolicy(Work.DEAD_LETTERS, letters::settle)
                            .classify(e)
                            .action()
                    == Action.OUTAGE;
            if (!isOutage && batch.size() > 1) {
                // So that no message is blamed for its neighbour.
                for (Delivery delivery : batch) {
                    drain(List.of(delivery));
                }
            } else {
                putBack(batch, e);
            }
        }
    }

    private void putBack(List<Delivery> batch, Exception cause) throws InterruptedException {
        problems.occurred(
                "storing",
                "Cannot store dead letters in the database; they stay in the dead-letter queue until a retry succeeds: "
                        + Failures.reason(cause));
        waiting.addAll(batch);
        waiting.removeIf(delivery -> !delivery.channel().isOpen());
        Waits.happens(stopping, backoff.next());
    }

    @Override
    public void close() throws InterruptedException {
        stopping.complete("the service stops");
        listener.close();
        if (thread.isAlive()) {
            thread.join(STOP);
        }
    }
}
