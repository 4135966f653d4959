package dev.warren.internal.recovery;

import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.decider.RestoreStatus;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import dev.warren.messaging.recovery.Recovery;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The background job that exchanges the markers, resolves a gap and reports it. Thread-safe. */
public final class GapWatch implements RestoreStatus {

    private static final Logger log = LoggerFactory.getLogger(Recovery.class);
    private static final int QUICK_ATTEMPTS = 10;
    private static final Duration AT_STOP = Duration.ofSeconds(2);

    /** How long deadlines wait for the first exchange of the markers, which would show a restore. */
    private static final Duration FIRST_CHECK = Duration.ofSeconds(30);

    /** Held queues wait for a decision that another instance or a tool may store. */
    private static final Duration WHILE_HELD = Duration.ofSeconds(2);

    /** Other parts report a short outage. */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(50);

    /** The state of the rest of the service. */
    public interface Readiness {
        /** Returns whether the database is available and the queues are consumed. It may wait for the latter. */
        boolean await(Duration timeout) throws InterruptedException;
    }

    private final RecoveryContext context;
    private final Readiness readiness;
    private final WorkHold hold;
    final CompletableFuture<Boolean> stopping = new CompletableFuture<>();
    private final Semaphore changes = new Semaphore(0);
    private final Thread thread = Waits.thread("recovery", this::run);

    private volatile @Nullable MarkerExchange exchange;
    private volatile @Nullable OpenGap gap;
    private volatile @Nullable GapResolver resolver;
    private volatile @Nullable String problem;
    private volatile long firstCheckUntil = System.nanoTime();
    private boolean isRegistered;
    private long exchangeAt = System.nanoTime();

    public GapWatch(RecoveryContext context, Readiness readiness, MeterRegistry meters) {
        this.context = context;
        this.readiness = readiness;
        hold = new WorkHold(context, this::changed);
        Gauge.builder("warren.recovery.gap", this, it -> it.cause() == null ? 0 : 1)
                .description("1 while events may be missing because the database and the broker have disagreed")
                .register(meters);
        Gauge.builder(
                        "warren.recovery.missing",
                        this,
                        it -> it.cause() == null
                                ? 0
                                : it.report().map(Gap::missing).orElse(0L))
                .description("Events that the journal has and the service lacks, at the last comparison of a gap")
                .register(meters);
    }

    /** Call it when the tables exist and the database's time is known. */
    public void start() {
        firstCheckUntil = System.nanoTime() + FIRST_CHECK.toNanos();
        exchange = new MarkerExchange(context);
        thread.start();
    }

    /** Makes the job read the gap again. */
    void changed() {
        changes.release();
    }

    private void run() throws InterruptedException {
        Duration interval = context.settings().interval();
        var backoff = new Backoff(Duration.ofMillis(100), interval);
        long workedAt = System.nanoTime();
        boolean hasChanged = false;
        while (!stopping.isDone()) {
            Duration pause;
            try {
                if (work(Objects.requireNonNull(exchange), hasChanged)) {
                    backoff.reset();
                    problem = null;
                    pause = untilDue();
                } else {
                    pause = backoff.next();
                }
                workedAt = System.nanoTime();
            } catch (IOException | SQLException | RuntimeException e) {
                if (context.links().publishing().isBlocked()
                        || context.links().publishing().problem() != null) {
                    workedAt = System.nanoTime();
                }
                failed(
                        e,
                        System.nanoTime() - workedAt
                                > REPORTED_AFTER.plus(interval).toNanos());
                // A new virtual host exists a moment before its permissions do.
                boolean isDenied = BrokerFailures.isMissingRight(e) && backoff.failures() >= QUICK_ATTEMPTS;
                pause = isDenied ? Duration.ofMinutes(1) : backoff.next();
            }
            hasChanged = changes.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private Duration untilDue() {
        Duration pause = Duration.ofNanos(exchangeAt - System.nanoTime());
        GapResolver current = resolver;
        return current == null ? pause : Collections.min(List.of(pause, current.untilNext()));
    }

    /** Returns false if the service is not ready for it. */
    private boolean work(MarkerExchange markers, boolean hasChanged)
            throws IOException, SQLException, InterruptedException {
        if (!isRegistered) {
            observe(markers.register());
            isRegistered = true;
        }
        hold.readIfNeeded();
        Duration interval = context.settings().interval();
        if (!readiness.await(interval) || stopping.isDone()) {
            return false;
        }
        if (System.nanoTime() - exchangeAt >= 0 || (hasChanged && hold.holdsQueues())) {
            observe(markers.run(hold.holdsQueues()));
            hold.exchanged(markers.isOwner());
            firstCheckUntil = System.nanoTime();
            Duration pause = hold.holdsQueues() ? Collections.min(List.of(interval, WHILE_HELD)) : interval;
            exchangeAt = System.nanoTime() + pause.toNanos();
        }
        GapResolver due = resolver;
        if (hasChanged || (due != null && !due.untilNext().isPositive())) {
            resolve();
        }
        return true;
    }

    private void resolve() throws IOException, SQLException, InterruptedException {
        MarkerRow row = context.row().orElse(null);
        observe(row);
        GapResolver current = resolver;
        if (row != null && row.gap() != null && current != null) {
            current.advance(row, row.gap());
            observe(context.row().orElse(null));
        }
    }

    private void observe(@Nullable MarkerRow row) {
        var before = gap;
        var open = row == null ? null : row.gap();
        if (open == null || !canResolve(open)) {
            resolver = null;
        } else if (before == null || resolver == null || !open.id().equals(before.id())) {
            resolver = new GapResolver(context, Objects.requireNonNull(exchange), open.id(), stopping);
        }
        hold.observe(row);
        gap = open;
        if (open == null) {
            return;
        }
        if (before == null ? open.approvedBy() != null : before.state() != open.state()) {
            changed();
        }
        if (open.isReported()
                && (before == null
                        || !before.isReported()
                        || before.cause() != open.cause()
                        || before.hold().compareTo(open.hold()) < 0)) {
            log.warn(
                    "{} may lack events of queue {}, because {}. Health shows the comparison with the journal under \"{}\". {}",
                    context.service().name(),
                    context.service().queue(),
                    open.cause().description(),
                    healthKey(open.cause()),
                    nextStep());
        }
    }

    private static String healthKey(Cause cause) {
        return cause.isSuspicion() && cause != Cause.REQUESTED ? "suspectedGap" : "gap";
    }

    private String nextStep() {
        OpenGap open = gap;
        String held = switch (open == null ? OpenGap.Hold.NONE : open.hold()) {
            case NONE -> "";
            case DELAYED_EVENTS -> "Delayed events and deadlines are held until the gap ends. ";
            case ALL -> """
                    WORK IS HELD: the service takes no message from its queues and sends no delayed event. A second \
                    database, such as that of staging, needs its own virtual host. For one that is new at each run, \
                    add options=-c%20warren.disposable=on to its JDBC URL.\s""";
        };
        return held + Schema.of(context.database()).resolve("""
                Recover or dismiss the gap in the console or with Warren.recovery(). After a restore, use \
                recoverRestore, which leaves out undone events. To give up all earlier events, as with a new \
                database in development, run: update /*warren.*/warren_markers set ignored_until = now()""");
    }

    @Nullable
    Marker marker() {
        MarkerExchange markers = exchange;
        return markers == null ? null : markers.latest();
    }

    /** Returns when the service first used this broker, or empty before the first exchange of the markers. */
    public Optional<Instant> brokerSince() {
        return Optional.ofNullable(marker()).map(Marker::broker).map(Marker::timeOf);
    }

    /** Returns whether this instance's broker has the journal in which the gap's events are. */
    boolean canResolve(OpenGap open) {
        Marker marker = marker();
        return open.broker() == null || (marker != null && open.broker().equals(marker.broker()));
    }

    @Override
    public boolean isChecked() {
        return problem != null || System.nanoTime() - firstCheckUntil >= 0;
    }

    @Override
    public boolean mayConsume() {
        try {
            return hold.readIfNeeded() && !hold.holdsQueues();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Unlike {@link #mayConsume}, this never blocks. */
    public boolean holdsQueues() {
        return hold.holdsQueues();
    }

    @Override
    public boolean holdsDelayedEvents() {
        return hold.holdsDelayedEvents();
    }

    @Override
    public @Nullable String holdReason() {
        return hold.reason();
    }

    @Override
    public void awaitDecision(Duration timeout) throws InterruptedException {
        hold.awaitDecision(timeout);
    }

    @Override
    public void databaseIsUnavailable() {
        hold.requestRead();
    }

    @Override
    public void requireNoHold() {
        // The stored gap, because this instance may not have seen the caller's decision yet.
        try {
            OpenGap open = holdReason() == null
                    ? null
                    : context.row().map(MarkerRow::gap).orElse(null);
            if (open != null && open.awaitsOperator()) {
                throw new IllegalStateException("%s cannot become idle, because %s. %s"
                        .formatted(context.service().name(), open.cause().description(), nextStep()));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("The gap cannot be read: " + Failures.reason(e), e);
        }
    }

    public boolean hasGap() {
        return gap != null;
    }

    @Override
    public boolean lacksEvents(String queue) {
        OpenGap open = gap;
        return open != null
                && (open.cause() == Cause.RESTORED || open.cause() == Cause.SHARED_QUEUE)
                && Optional.ofNullable(resolver)
                        .flatMap(it -> it.lacks(queue))
                        .orElse(open.state() != OpenGap.State.DELIVERED);
    }

    private void failed(Exception e, boolean hasLasted) {
        String reason = e instanceof SQLException ? Failures.reason(e) : BrokerFailures.describe(e);
        boolean isRefused = BrokerFailures.isMissingRight(e);
        if (stopping.isDone() || !(isRefused || hasLasted)) {
            log.debug("The check for missing events failed and will be retried: {}", reason);
            return;
        }
        String text =
                "A restored database or a new broker is not detected or repaired at the moment: %s. The check needs"
                                .formatted(reason)
                        + " Warren's tables, the journal, and the queue and exchanges "
                        + MarkerQueue.name(context.service().name()) + "*";
        // Without reminders, because a service may be meant to run without the permission.
        if (problem == null) {
            log.warn("{}", text);
        }
        problem = text;
    }

    private @Nullable Cause cause() {
        var open = gap;
        return open == null || !open.isReported() ? null : open.cause();
    }

    private Optional<Gap> report() {
        return Optional.ofNullable(resolver).map(GapResolver::report);
    }

    /** Adds the keys {@code gap}, {@code suspectedGap} and {@code recovery} if there is something to report. */
    public void describe(Map<String, Object> health) {
        Cause cause = cause();
        if (cause != null) {
            String summary = report().map(Gap::toString)
                    .orElse("%s: %s. This instance has not compared the journal".formatted(cause, cause.description()));
            String failure = Optional.ofNullable(resolver)
                    .map(GapResolver::failure)
                    .map(it -> ". The last comparison failed: " + it)
                    .orElse("");
            health.put(healthKey(cause), summary + failure + ". " + nextStep());
        }
        Optional.ofNullable(problem).ifPresent(it -> health.put("recovery", it));
    }

    /** Exchanges the markers a last time, and blocks for two seconds at most. */
    public void close() throws InterruptedException {
        MarkerExchange markers = exchange;
        boolean wasStopped = !stopping.complete(true);
        try {
            if (!wasStopped && markers != null && readiness.await(Duration.ZERO)) {
                Thread last = Waits.thread("recovery-stop", () -> {
                    try {
                        markers.runBeforeStop();
                    } catch (IOException | SQLException | RuntimeException e) {
                        failed(e, false);
                    }
                });
                last.start();
                last.join(AT_STOP);
                last.interrupt();
            }
        } finally {
            thread.interrupt();
        }
    }
}
