package dev.warren.internal.publish;

import dev.warren.internal.amqp.QueueDepths;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the retries that wait for the service's queue, by their delay, on its own thread. Thread-safe. */
public final class WaitingRetries {

    private static final Logger log = LoggerFactory.getLogger(WaitingRetries.class);

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(3);
    private static final Duration PAUSE_WHILE_IDLE = Duration.ofSeconds(12);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
    private static final int ROWS_PER_SECOND = 3_000;

    /** The gauges show NaN if a count is this late. */
    private static final Duration GRACE = Duration.ofSeconds(12);

    private record Counts(Map<Long, Long> bySeconds, long takenAt) {

        long total() {
            return bySeconds.values().stream().mapToLong(it -> it).sum();
        }

        Duration age() {
            return Duration.ofNanos(System.nanoTime() - takenAt);
        }
    }

    private final Participant service;
    private final DataSource database;
    private final InstantSource clock;
    private final OutboxSweep sweep;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private volatile @Nullable Counts counts;

    public WaitingRetries(Participant service, DataSource database, InstantSource clock, OutboxSweep sweep) {
        this.service = service;
        this.database = database;
        this.clock = clock;
        this.sweep = sweep;
    }

    /** The gauges have the names of retry queues, which dashboards and alerts select. */
    public void measure(MeterRegistry meters) {
        for (Duration delay : Participant.RETRY_QUEUE_DELAYS) {
            QueueDepths.gauge(meters, service.retryQueue(delay), () -> waiting(delay));
        }
    }

    /** The tables must exist. */
    public void start() {
        Waits.thread("retry-gauges", closing::isDone, this::run).start();
    }

    private void run() throws InterruptedException {
        Duration wait;
        do {
            Counts last = counts;
            boolean isDue = last == null || last.age().compareTo(pause(last.total(), sweep.isIdle())) >= 0;
            wait = !isDue || count() ? TICK : PAUSE_WHILE_IDLE;
        } while (!Waits.happens(closing, wait));
    }

    /** Returns the time between two counts, which grows with the number of rows that a count reads. */
    static Duration pause(long retries, boolean isIdle) {
        return retries == 0 && isIdle
                ? PAUSE_WHILE_IDLE
                : Duration.ofSeconds(
                        Math.clamp(retries / ROWS_PER_SECOND, SHORTEST_PAUSE.toSeconds(), LONGEST_PAUSE.toSeconds()));
    }

    private boolean count() {
        Instant now = clock.instant();
        try {
            var rows = Sql.select(
                    database,
                    OutboxTable.RETRIES_BY_DELAY,
                    it -> Map.entry(it.number("seconds"), it.number("messages")),
                    now.minus(sweep.settings.claimAge()),
                    now.plusSeconds(60),
                    now,
                    service.ownExchange(),
                    service.queue());
            counts = new Counts(
                    rows.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)), System.nanoTime());
            return true;
        } catch (SQLException | RuntimeException e) {
            // The gauges become NaN, and health reports an unavailable database.
            log.debug("The waiting retries could not be counted, which is retried: {}", Failures.reason(e));
            return false;
        }
    }

    private double waiting(Duration delay) {
        Counts last = counts;
        return last == null || last.age().compareTo(pause(last.total(), true).plus(GRACE)) > 0
                ? Double.NaN
                : last.bySeconds().getOrDefault(delay.toSeconds(), 0L);
    }

    /** Returns a sentence about the retries for a queue, or nothing if there are none. It reads the whole table. */
    public String describeFor(String queue) {
        try {
            long retries = Sql.select(
                            database,
                            OutboxTable.COUNT_COPIES,
                            it -> it.number("messages"),
                            service.ownExchange(),
                            queue)
                    .getFirst();
            return retries == 0 ? "" : ". %s retries for it still wait in the outbox".formatted(retries);
        } catch (SQLException e) {
            return ". Retries for it may still wait in the outbox (%s)".formatted(Failures.reason(e));
        }
    }

    public void close() {
        closing.complete(null);
    }
}
