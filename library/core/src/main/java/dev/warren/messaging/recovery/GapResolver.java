package dev.warren.messaging.recovery;

import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.messaging.broker.BrokerTrouble;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap.Cause;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares one open gap repeatedly, and confirms, delivers or closes it. For one thread. */
final class GapResolver {

    /** The actor of a delivery that a setting has approved. */
    static final String AUTOMATIC = "(automatic)";

    private static final Logger log = LoggerFactory.getLogger(Recovery.class);
    private static final int QUICK_COMPARISONS = 8;

    final UUID id;
    private final RecoveryContext context;
    private final CompletableFuture<?> stopping;
    private final MarkerTable table;
    private final Duration interval;
    private final Absence absence = new Absence();
    private @Nullable JournalPart part;
    private int comparisons;
    private long nextAt = System.nanoTime();
    private volatile @Nullable Gap report;
    private volatile @Nullable String failure;

    GapResolver(RecoveryContext context, UUID id, CompletableFuture<?> stopping) {
        this.stopping = stopping;
        this.context = context;
        this.id = id;
        table = context.table();
        interval = context.settings().interval();
    }

    /** Returns the result of the last comparison, or null. */
    @Nullable
    Gap report() {
        return report;
    }

    /** Returns why the last attempt could not read the journal or the queues' depths, or null. */
    @Nullable
    String failure() {
        return failure;
    }

    Duration untilNext() {
        return Duration.ofNanos(nextAt - System.nanoTime());
    }

    void advance(MarkerRow row, MarkerRow.OpenGap gap) throws IOException, SQLException, InterruptedException {
        long began = System.nanoTime();
        try {
            if (gap.approvedBy() == null) {
                compare(row, gap);
            } else {
                deliver(row, gap, gap.approvedBy());
            }
            failure = null;
        } catch (IOException | ShutdownSignalException e) {
            failure = BrokerTrouble.inWords(e);
            // A queue may have been missing, and then lacks later events too.
            part = null;
            throw e;
        } finally {
            // A gap can wait for days, and reading the journal must then take little of the service's time.
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            var pauses = ++comparisons < QUICK_COMPARISONS
                    ? List.of(interval.dividedBy(4), took)
                    : List.of(interval, took.multipliedBy(10));
            nextAt = System.nanoTime() + Collections.max(pauses).toNanos();
        }
    }

    private Comparison comparison(MarkerRow row) throws IOException, SQLException, InterruptedException {
        if (part == null || part.end() < 0) {
            part = JournalPart.untilNow(context);
        }
        return new Comparison(context, row, part);
    }

    private void compare(MarkerRow row, MarkerRow.OpenGap gap) throws IOException, SQLException, InterruptedException {
        Map<String, Long> depths = context.depths();
        Comparison comparison = comparison(row);
        Tally tally = comparison.count();
        Cause cause = gap.cause();
        report = cause == null ? null : tally.toGap(gap, cause, depths);
        var samples = new HashMap<String, Absence.Sample>();
        tally.byQueue()
                .forEach((queue, missing) -> samples.put(
                        queue,
                        new Absence.Sample(
                                missing,
                                depths.getOrDefault(queue, 0L),
                                context.deliveries().oldest(queue))));
        Duration absent = absence.update(samples, System.nanoTime());
        boolean mayGrow = cause == Cause.SHARED_QUEUE
                && gap.noticedAt()
                        .plus(interval.multipliedBy(3))
                        .isAfter(context.clock().instant());
        if (mayGrow || comparison.isPartial()) {
            return;
        }
        if (samples.isEmpty()) {
            // An empty journal is recognized only by its silence, so one look is not enough.
            if (comparisons > 0 && (cause == null || tally.unknown().isEmpty())) {
                if (tally.hasUndone()) {
                    // A later gap would not know why these are absent, and would deliver them.
                    var delivery = new GapDelivery(context, gap, stopping);
                    comparison(row)
                            .run(
                                    gap.offset(),
                                    it -> delivery.accept(new Comparison.Batch(List.of(), it.omitted(), it.offset())));
                }
                close(cause);
            }
        } else if (cause == null) {
            // Without other evidence, it also waits for the deliveries that other instances hold.
            if (absent.compareTo(interval.multipliedBy(3).dividedBy(2)) >= 0) {
                report = tally.toGap(gap, Cause.RESTORED, depths);
                Sql.transact(context.database(), it -> {
                    boolean isOpen = table.confirmGap(it, id);
                    context.parkRedriven(it);
                    return isOpen;
                });
            }
        } else if (absent.compareTo(interval.dividedBy(4)) >= 0 && isAutomatic(gap) && !isDelivered(gap)) {
            Sql.transact(context.database(), it -> {
                var open = table.lock(it).gap();
                return open != null && open.approvedBy() == null && table.approve(it, id, AUTOMATIC);
            });
        }
    }

    private boolean isAutomatic(MarkerRow.OpenGap gap) {
        return gap.cause() != Cause.REQUESTED
                && (gap.isUndone()
                        ? context.settings().repeatUndone()
                        : context.settings().deliverMissed());
    }

    private boolean isDelivered(MarkerRow.OpenGap gap) {
        return part != null && gap.offset() >= part.end();
    }

    private void close(@Nullable Cause cause) throws SQLException {
        if (Sql.transact(context.database(), it -> table.close(it, id)) && cause != null) {
            log.info(
                    "The gap of {} is closed, because the journal has no event that it lacks",
                    context.service().name());
        }
    }

    private void deliver(MarkerRow row, MarkerRow.OpenGap gap, String actor)
            throws IOException, SQLException, InterruptedException {
        Comparison comparison = comparison(row);
        var delivery = new GapDelivery(context, gap, stopping);
        if (comparison.isPartial() || !comparison.run(gap.offset(), delivery)) {
            return;
        }
        // An operator has seen what is unknown. Otherwise the gap stays open until one has.
        boolean isDone =
                !actor.equals(AUTOMATIC) || comparison.tally().unknown().isEmpty();
        long end = Math.max(gap.offset(), Objects.requireNonNull(part).end());
        boolean hasEnded = Sql.transact(context.database(), it -> {
            var open = table.lock(it).gap();
            if (open == null || !open.id().equals(id) || !actor.equals(open.approvedBy())) {
                return false;
            }
            if (actor.equals(AUTOMATIC)) {
                table.audit(it, "RECOVERED", id, actor);
            }
            return isDone
                    ? table.close(it, id)
                    : table.delivered(it, id, Math.max(end, open.offset())) && table.approve(it, id, null);
        });
        if (hasEnded) {
            log.info(
                    "The recovery of {} has ended. Events that this instance has delivered from the journal: {}",
                    context.service().name(),
                    delivery.delivered());
        }
    }
}
