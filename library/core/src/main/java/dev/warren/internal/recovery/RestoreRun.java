package dev.warren.internal.recovery;

import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.RestoreReport;
import dev.warren.saga.SagaReport;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Carries out a {@link RestorePlan}. Each repair finds what is left to do, and the queues stay held until all repairs are
 * complete. After that, a repeated run only waits.
 */
record RestoreRun(RecoveryContext context, GapWatch watch, RestoredSagas sagas, RestorePlan plan, String actor) {

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(250);
    private static final Duration WITHOUT_PROGRESS = Duration.ofMinutes(1);

    RestoreReport run() throws SQLException, IOException, InterruptedException {
        // This comes first because it can refuse.
        Comparison comparison = plan.comparison();
        var findings = new ArrayList<String>();
        if (plan.wasQueued) {
            comparison.count();
        } else {
            audit("RECOVERED");
            // Before the queues are released, because a late reply would complete the instance.
            findings.addAll(cancelFailedSagas());
            plan.delayedStarts.park(context);
            findings.addAll(repairQueues(comparison));
            releaseQueues();
        }
        boolean isHandled = awaitHandled();
        if (!isHandled) {
            findings.add("Some events are not handled yet. Let a paused or slow handler finish. For a handler that was"
                    + " not running at the first call, recover a period");
        }
        boolean closesGap = isHandled
                && plan.isComplete(comparison.tally())
                && new StoredGap(context.database(), context.service().name()).decide(false, plan.gap.id(), actor);
        watch.changed();
        return plan.report(comparison.tally(), findings, closesGap);
    }

    private List<String> cancelFailedSagas() throws SQLException {
        var findings = new ArrayList<String>();
        for (SagaReport saga : plan.sagas) {
            if (saga.mustBeCancelled() && !sagas.cancel(saga)) {
                findings.add("Saga %s %s was already cancelled, or can no longer be cancelled"
                        .formatted(saga.saga(), saga.key()));
            }
        }
        return findings;
    }

    private List<String> repairQueues(Comparison comparison) throws SQLException, IOException, InterruptedException {
        // A broker's alarm blocks a connection that publishes, so this must not be one that the service needs.
        try (var broker = context.links().consuming().openTemporary("repairs its queues")) {
            return new RestoredQueues(context, plan, broker.connection(), watch.stopping).repair(comparison);
        } catch (TimeoutException | ShutdownSignalException e) {
            throw new IOException("the queues cannot be repaired: " + BrokerFailures.describe(e), e);
        }
    }

    /** The audit row also tells a repeated call that it must not deliver the events again. */
    private void releaseQueues() throws SQLException, IOException {
        boolean isSameGap = Sql.transact(context.database(), transaction -> {
            OpenGap gap = context.table().lock(transaction, plan.gap.id());
            if (gap != null) {
                context.table().apply(transaction, gap, new GapRules.Queued());
                context.table().audit(transaction, "RECOVERY_COMPLETED", plan.auditTarget(), actor);
            }
            return gap != null;
        });
        watch.changed();
        if (!isSameGap) {
            throw new IOException("the gap has grown or was closed during the recovery, so repeat the call");
        }
    }

    /** A deadline must not overtake the recovered events. Returns false if their handlers make no progress. */
    private boolean awaitHandled() throws SQLException, IOException, InterruptedException {
        long fewest = Long.MAX_VALUE;
        long progressAt = System.nanoTime();
        while (System.nanoTime() - progressAt < WITHOUT_PROGRESS.toNanos()) {
            long began = System.nanoTime();
            long missing =
                    sum(plan.comparison().count().result().deliveredByHandler().values());
            long left = missing + sum(context.depths().values());
            if (left == 0) {
                return true;
            }
            // Reading a long journal must leave the service time for the events.
            Duration pause = Collections.max(List.of(SHORTEST_PAUSE, Duration.ofNanos(System.nanoTime() - began)));
            if (Waits.happens(watch.stopping, pause)) {
                return false;
            }
            if (left < fewest) {
                fewest = left;
                progressAt = System.nanoTime();
            }
        }
        return false;
    }

    private static long sum(Collection<Long> counts) {
        return counts.stream().mapToLong(Long::longValue).sum();
    }

    private void audit(String action) throws SQLException {
        Sql.transact(context.database(), transaction -> {
            context.table().audit(transaction, action, plan.auditTarget(), actor);
            return true;
        });
    }
}
