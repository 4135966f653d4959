package dev.warren.internal.decider;

import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.consume.OpenDeliveries;
import dev.warren.internal.consume.Route;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.publish.Interval;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps deadlines behind the messages that reached a queue before them. While a saga or decider has an expired deadline,
 * a thread runs {@linkplain BarrierRound rounds} for its queues, and passes on the time up to which deadlines may expire.
 * It does not matter why the messages wait. Thread-safe.
 *
 * <p>The queues of other handlers do not count. A saga instance also waits for its messages that are retried, postponed
 * or held, even behind a dead letter, and for the events that a restore has undone. These messages can be overtaken:
 *
 * <ul>
 *   <li>a dead letter;
 *   <li>a held event whose release takes over 30 seconds to commit;
 *   <li>a message that another program has taken from the queue, after about a minute;
 *   <li>for a decider with its own table, a retry, and the events that its effects hold back.
 * </ul>
 */
public final class DeadlineBarrier {

    /** Stands for the handler name of a decider that has its own table. */
    static final String DECIDER = "";

    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    /** The decider repeats its request for as long as a deadline is overdue. */
    private static final Duration REQUEST_LASTS = Duration.ofSeconds(10);

    /** An instance whose decider is blocked makes no request, but the others must not take it for a silent consumer. */
    private static final Duration STUCK_CHECK = ConsumerReports.SILENCE.dividedBy(5);

    private final ProblemLog problems = new ProblemLog(log);
    private final Participant service;
    private final Resources resources;
    private final Deliveries deliveries;
    private final QueueProbe probe;
    private final Function<String, QueueProgress> progressOf;
    private final RestoreStatus recovery;
    private final Map<String, QueueProgress> queues = new HashMap<>();
    private final Map<String, Set<QueueProgress>> queuesByHandler = new HashMap<>();
    private final Map<String, BarrierRound> rounds = new ConcurrentHashMap<>();
    private final BlockingQueue<Set<String>> requests = new ArrayBlockingQueue<>(1);
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private volatile boolean isStopped;

    /** Call it when the deliveries have all their routes. */
    public DeadlineBarrier(
            Participant service,
            Resources resources,
            Deliveries deliveries,
            OpenDeliveries open,
            RestoreStatus recovery) {
        this.recovery = recovery;
        this.service = service;
        this.resources = resources;
        this.deliveries = deliveries;
        probe = new QueueProbe(resources.configuration().prefetch());
        var reports = new ConsumerReports(resources.database(), UUID.randomUUID());
        progressOf = queue ->
                queues.computeIfAbsent(queue, it -> new QueueProgress(it, open, probe, reports, resources.machine()));
        for (String type : service.consumes()) {
            for (Route route : deliveries.routes(type)) {
                if (route instanceof DeciderRoute) {
                    var own = queuesByHandler.computeIfAbsent(
                            Objects.requireNonNullElse(route.recipient().name(), DECIDER), it -> new HashSet<>());
                    for (String queue : queuesOf(route, type)) {
                        own.add(progressOf.apply(queue));
                    }
                }
            }
        }
    }

    private Set<String> queuesOf(Route route, String type) {
        var names = new HashSet<>(Set.of(route.queue()));
        service.routes().sources().stream().filter(it -> it.type().equals(type)).forEach(it -> names.add(it.queue()));
        return names;
    }

    /**
     * A second call does nothing.
     *
     * @param handledUntil takes a handler's name and the result of a round; must not block
     */
    void start(BiConsumer<String, Instant> handledUntil) {
        if (!isStarted.getAndSet(true)) {
            Waits.thread("deadline-barrier", () -> isStopped, () -> run(handledUntil))
                    .start();
        }
    }

    void stop() {
        isStopped = true;
        requests.offer(Set.of());
    }

    /** Starts a round for each of these handlers that has none, and ends the rounds of all others. Never blocks. */
    void request(Set<String> overdue) {
        if (!overdue.isEmpty() || !rounds.isEmpty()) {
            requests.clear();
            requests.offer(overdue);
        }
    }

    List<Unfinished> unfinished() {
        return rounds.values().stream().map(BarrierRound::unfinished).toList();
    }

    private void run(BiConsumer<String, Instant> handledUntil) throws InterruptedException {
        var backoff = new Backoff(Duration.ofMillis(10), Duration.ofMillis(250));
        var stuckCheck = new Interval(STUCK_CHECK);
        long requestedAt = System.nanoTime();
        while (true) {
            Duration pause = rounds.isEmpty() ? STUCK_CHECK : backoff.next();
            Set<String> overdue = requests.poll(pause.toMillis(), TimeUnit.MILLISECONDS);
            if (isStopped) {
                return;
            }
            if (overdue != null) {
                requestedAt = System.nanoTime();
                if (!rounds.keySet().containsAll(overdue)) {
                    backoff.reset();
                }
                rounds.keySet().retainAll(overdue);
                overdue.forEach(it -> rounds.computeIfAbsent(it, this::newRound));
            } else if (System.nanoTime() - requestedAt > REQUEST_LASTS.toNanos()) {
                rounds.clear();
            }
            var wanted = new HashSet<QueueProgress>();
            rounds.values().forEach(it -> wanted.addAll(it.queues));
            if (stuckCheck.isDue(resources.machine().now())) {
                queues.values().stream().filter(QueueProgress::isStuck).forEach(wanted::add);
            }
            advance(wanted, handledUntil);
            if (rounds.isEmpty()) {
                probe.rest();
            }
        }
    }

    private BarrierRound newRound(String handler) {
        var own = List.copyOf(queuesByHandler.getOrDefault(handler, Set.of()));
        return new BarrierRound(own, service.ownExchange(), resources.database(), resources.machine());
    }

    private void advance(Set<QueueProgress> wanted, BiConsumer<String, Instant> handledUntil) {
        // Its acknowledgements would otherwise wait for those of later messages.
        if (rounds.containsKey(DECIDER)) {
            deliveries.acknowledge();
        }
        wanted.forEach(it -> attempt(it::advance));
        rounds.forEach((handler, round) -> {
            if (!handler.equals(DECIDER) && !round.queues.isEmpty()) {
                if (!recovery.isChecked()) {
                    return;
                }
                if (queuesByHandler.getOrDefault(handler, Set.of()).stream()
                        .anyMatch(it -> recovery.lacksEvents(it.queue))) {
                    round.awaitRecovery(
                            service.queues().keySet().stream().map(progressOf).toList());
                    return;
                }
            }
            if (recovery.holdsDelayedEvents() && !round.queues.isEmpty()) {
                round.restart();
                return;
            }
            attempt(() -> round.advance().ifPresent(time -> {
                rounds.remove(handler);
                handledUntil.accept(handler, time);
                round.queues.forEach(this::reportSilence);
            }));
        });
    }

    private interface Step {
        void run() throws IOException, SQLException;
    }

    /** Other parts report an outage at once, and the monitor reports a round that does not end. */
    private static void attempt(Step step) {
        try {
            step.run();
        } catch (IOException | SQLException | ShutdownSignalException e) {
            log.debug("The check for messages ahead of a deadline failed and will be retried: {}", Failures.reason(e));
        }
    }

    private void reportSilence(QueueProgress progress) {
        if (progress.hasSilentConsumer()) {
            problems.occurred(
                    progress.queue,
                    ("Queue %s has a consumer that does not report its progress, such as an earlier release. Deadlines"
                                    + " wait about a minute for its messages, and can then overtake them. Finish the"
                                    + " release, or stop that consumer")
                            .formatted(progress.queue));
        } else {
            problems.ended(progress.queue, "All consumers of queue %s report their progress".formatted(progress.queue));
        }
    }
}
