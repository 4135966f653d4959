package dev.warren.internal.recovery;

import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.deadletters.DeadLetterRows;
import dev.warren.internal.publish.OutboxTable;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Recovery;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares one open gap repeatedly, delivers its events, and applies the {@link GapRules}. For one thread. */
final class GapResolver {

    private static final Logger log = LoggerFactory.getLogger(Recovery.class);
    private static final int QUICK_COMPARISONS = 8;

    final UUID id;
    private final RecoveryContext context;
    private final CompletableFuture<?> stopping;
    private final MarkerExchange markers;
    private final Duration interval;
    private final Absence absence = new Absence();
    private @Nullable JournalPart part;
    private @Nullable Instant deliveredAt;
    private int comparisons;
    private long nextAt = System.nanoTime();
    private volatile @Nullable Tally tally;
    private volatile @Nullable Gap report;
    private volatile @Nullable String failure;

    GapResolver(RecoveryContext context, MarkerExchange markers, UUID id, CompletableFuture<?> stopping) {
        this.stopping = stopping;
        this.context = context;
        this.id = id;
        this.markers = markers;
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

    /** Returns whether the queue lacks events, or empty before the first comparison. */
    Optional<Boolean> lacks(String queue) {
        return Optional.ofNullable(tally)
                .map(it -> it.firstIds().containsKey(queue) || it.undoneQueues().contains(queue));
    }

    Duration untilNext() {
        return Duration.ofNanos(nextAt - System.nanoTime());
    }

    void advance(MarkerRow row, OpenGap gap) throws IOException, SQLException, InterruptedException {
        long began = System.nanoTime();
        try {
            if (gap.approvedBy() == null) {
                compare(row, gap);
            } else if (markers.isOwner()) {
                deliver(row, gap, gap.approvedBy());
            }
            failure = null;
        } catch (IOException | ShutdownSignalException e) {
            failure = BrokerFailures.describe(e);
            // A queue may have been missing, and then lacks later events too.
            part = null;
            throw e;
        } finally {
            // A gap can wait for days, and reading the journal must then take little of the service's time.
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            var pauses = ++comparisons < QUICK_COMPARISONS
                    ? List.of(interval.dividedBy(4), took)
                    : List.of(interval, took.multipliedBy(gap.state() == OpenGap.State.DELIVERED ? 100 : 10));
            nextAt = System.nanoTime() + Collections.max(pauses).toNanos();
        }
    }

    private Comparison comparison(MarkerRow row) throws IOException, SQLException, InterruptedException {
        if (part == null || part.end() < 0) {
            part = JournalPart.untilNow(context);
        }
        return new Comparison(context, GapSelection.of(row), part, markers.latest());
    }

    private void compare(MarkerRow row, OpenGap gap) throws IOException, SQLException, InterruptedException {
        Map<String, Long> depths = context.depths();
        Comparison comparison = comparison(row);
        Tally found = comparison.count();
        tally = found;
        report = found.toGap(gap, depths);
        var samples = new HashMap<String, Absence.Sample>();
        found.firstIds()
                .forEach((queue, missing) -> samples.put(
                        queue,
                        new Absence.Sample(
                                missing,
                                depths.getOrDefault(queue, 0L) - found.withoutId(queue),
                                context.deliveries().oldest(queue))));
        Duration absent = absence.update(samples, System.nanoTime());
        // A suspicion also waits for the deliveries that other instances hold.
        Duration enough = gap.isReported()
                ? interval.dividedBy(4)
                : interval.multipliedBy(3).dividedBy(2);
        boolean isLacking = !samples.isEmpty();
        if (isLacking && !gap.isReported() && comparisons == QUICK_COMPARISONS) {
            log.info("Warren does not know yet whether these events are queued or lost: {}", report);
        }
        // An empty journal is recognized only by its silence, so one look is not enough.
        if (comparison.isPartial()
                || (isLacking
                        ? absent.compareTo(enough) < 0
                        : comparisons == 0 || (!gap.isReported() && comparison.awaitsHandler()))) {
            return;
        }
        if (!isLacking && !found.undoneQueues().isEmpty()) {
            // A later gap would not know why these are absent, and would deliver them.
            var delivery = new GapDelivery(context, gap, stopping);
            comparison(row).run(-1, it -> delivery.accept(new Comparison.Batch(List.of(), it.omitted(), it.offset())));
        }
        apply(new GapRules.Compared(isLacking, found.coverage(context.service()), context.settings()));
    }

    private void deliver(MarkerRow row, OpenGap gap, String actor)
            throws IOException, SQLException, InterruptedException {
        if (!actor.equals(GapRules.AUTOMATIC) && deliveredAt == null) {
            // The operator has seen the journal up to now, and a copy of the service may have taken later events.
            part = null;
        }
        Comparison comparison = comparison(row);
        var delivery = new GapDelivery(context, gap, stopping);
        if (comparison.isPartial() || !comparison.run(gap.offset(), delivery)) {
            return;
        }
        Tally result = comparison.tally();
        if (deliveredAt == null) {
            log.info("The recovery of {} has delivered: {}", context.service().name(), result.result());
            comparisons = 0;
        }
        if (gap.hold() != OpenGap.Hold.NONE) {
            // A delayed event, such as a payment's deadline, must not overtake the recovered events in another queue.
            apply(new GapRules.Queued());
            deliveredAt = deliveredAt == null ? context.clock().instant() : deliveredAt;
            if (hasUnsentCopies(deliveredAt)) {
                return;
            }
            result = comparison(row).count();
            if (!result.firstIds().isEmpty()) {
                return;
            }
        }
        apply(new GapRules.Delivered(actor, result.coverage(context.service())));
        deliveredAt = null;
    }

    /** A comparison does not count a recovered event as missing while it is in the outbox. */
    private boolean hasUnsentCopies(Instant until) throws SQLException {
        var values = new ArrayList<>(OutboxTable.dueAt(until, context.clock().instant(), Duration.ZERO));
        var queues = Sql.array("text", context.running(context.instances().peers()), Subscriber::queue);
        values.addAll(List.of(false, context.service().ownExchange(), queues));
        return !Sql.select(context.database(), OutboxTable.ANY_DUE, row -> true, values.toArray())
                .isEmpty();
    }

    private void apply(GapRules.Input input) throws SQLException {
        Sql.transact(context.database(), transaction -> {
            OpenGap before = context.table().lock(transaction, id);
            OpenGap after = before == null ? null : context.table().apply(transaction, before, input);
            if (before != null && after != null && before.state() != after.state()) {
                if (GapRules.AUTOMATIC.equals(after.approvedBy())) {
                    context.table().audit(transaction, "RECOVERED", "gap " + id, GapRules.AUTOMATIC);
                } else if (!before.isReported()) {
                    new DeadLetterRows(context.service()).parkRedriven(transaction, null, Set.of());
                }
            }
            return input;
        });
    }
}
