package dev.warren.orders.restore;

import dev.warren.edge.support.Causes;
import dev.warren.messaging.Commands;
import dev.warren.messaging.NonRetryableException;
import dev.warren.orders.restore.Restores.Cursor;
import dev.warren.orders.restore.Restores.Published;
import dev.warren.orders.restore.Restores.Restore;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import io.micronaut.context.annotation.Context;
import io.micronaut.scheduling.annotation.Scheduled;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the messages that were in transit at the restored moment. Each waiting order repeats its request, which
 * also brings a lost answer back. If the broker was lost too, the recent events are published again with their ids.
 * Both are safe to repeat, so several instances may do it at once, and a crash only makes it start again.
 */
@Context
final class Resending {

    private static final Logger log = LoggerFactory.getLogger(Resending.class);

    /** Leaves room in each batch for new orders. */
    private static final int AT_ONCE = 100;

    private final Restores restores;
    private final Commands<OrderInput, Order> commands;

    private @Nullable Restore restore;
    private @Nullable Cursor republishedUntil;
    private boolean hasResentRequests;
    private boolean hasFailed;
    private boolean isDone;

    Resending(Restores restores, Commands<OrderInput, Order> commands) {
        this.restores = restores;
        this.commands = commands;
    }

    /** A restore is recorded only while the service is stopped, so one complete run is enough. */
    @Scheduled(fixedDelay = "1s")
    synchronized void runUntilDone() {
        if (isDone) {
            return;
        }
        try {
            restore = restores.unfinished().orElse(null);
            if (restore != null) {
                finish(restore);
            }
            isDone = true;
        } catch (SQLException | ExecutionException e) {
            // Without a known restore, this is an outage, which the health check reports.
            if (restore != null && !hasFailed) {
                log.info("The resending after the restore is delayed, and will be retried: {}", Causes.describe(e));
                hasFailed = true;
            }
        } catch (InterruptedException shutdown) {
            Thread.currentThread().interrupt();
        }
    }

    private void finish(Restore it) throws SQLException, ExecutionException, InterruptedException {
        // First, because these orders have deadlines.
        if (!hasResentRequests) {
            List<ResendRequest> waiting = restores.waitingOrders(it);
            for (int first = 0; first < waiting.size(); first += AT_ONCE) {
                submit(waiting.subList(first, Math.min(first + AT_ONCE, waiting.size())));
            }
            hasResentRequests = true;
            log.info("Resent the requests of {} orders that were waiting at the restore", waiting.size());
        }
        Instant from = it.republishFrom();
        if (from != null) {
            republish(it, republishedUntil == null ? new Cursor(from, 0) : republishedUntil);
            log.info("Published the events since {} again, because the broker was lost", from);
        }
        restores.finish(it);
    }

    private void republish(Restore it, Cursor start) throws SQLException, ExecutionException, InterruptedException {
        List<Published> page = restores.published(it, start, AT_ONCE);
        while (!page.isEmpty()) {
            submit(page.stream().map(Published::command).toList());
            Cursor last = page.getLast().cursor();
            republishedUntil = last;
            page = restores.published(it, last, AT_ONCE);
        }
    }

    private void submit(List<ResendRequest> requests) throws ExecutionException, InterruptedException {
        for (CompletableFuture<Order> result :
                requests.stream().map(commands::submit).toList()) {
            try {
                result.get();
            } catch (ExecutionException e) {
                // An order that has got its answer meanwhile rejects the command.
                if (!(e.getCause() instanceof NonRetryableException)) {
                    throw e;
                }
            }
        }
    }
}
