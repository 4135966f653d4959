package dev.warren.internal.handlers;

import dev.warren.internal.consume.Guard;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Runs the tasks of a handler that has a rate limit or a circuit breaker. Thread-safe. */
final class GuardedExecution {

    /** A thread then checks for a pause, a shutdown and a dry run. */
    static final Duration LONGEST_WAIT = Duration.ofMillis(100);

    /** Both times keep a message well within the broker's consumer timeout. */
    private static final Duration LONGEST_UNDECIDED = Duration.ofMinutes(10);

    private static final Duration LONGEST_IN_MEMORY = Duration.ofMinutes(1);

    private static final Outcome POSTPONED = new Outcome.Postponed("its handler's circuit breaker is open");

    private final Guard guard;
    private final Executions executions;
    private final HandlerMonitor monitor;
    private final ProbeOrder probes;
    private final long leastPrefetch;

    /** @param prefetch the service's setting */
    GuardedExecution(Guard guard, Executions executions, HandlerMonitor monitor, int prefetch) {
        this.guard = guard;
        this.executions = executions;
        this.monitor = monitor;
        probes = new ProbeOrder(task -> guard.hasFailed(task.inboxId()));
        leastPrefetch = Math.min(guard.limits().mostWaiting(), Math.min(prefetch, HandlerQueues.PREFETCH_PER_THREAD));
    }

    /** Runs a task that this thread has taken, or a better probe in its place, or returns it to the backlog. */
    void run(Task next, Backlog backlog, ConnectionBudget.Share connections) {
        try (Guard.Permit permit = guard.tryReserve()) {
            if (permit != null) {
                boolean isOldest = permit.isProbe() && probes.nextProbe();
                Task task = permit.isProbe() ? backlog.exchange(next, probes) : next;
                task.addToLogContext();
                var guarded = new Task(
                        task.number(), task.key(), task.incoming(), task.handler(), task.arrivedAt(), new Call(permit));
                executions.handleAlone(guarded, connections);
                backlog.finish(task);
                // After the oldest, the most promising of these tasks has not been tried yet.
                if (permit.isFailedProbe() && !isOldest) {
                    makeRoomForOtherProbes(backlog);
                }
                return;
            }
        }
        if (guard.isOpen() && System.nanoTime() - next.arrivedAt() > LONGEST_IN_MEMORY.toNanos()) {
            postpone(next, backlog);
            return;
        }
        // Before the wait, so that another thread can choose it as a probe.
        backlog.putBack(next);
        if (guard.isOpen()) {
            LockSupport.parkNanos(LONGEST_WAIT.toNanos());
        }
    }

    /** The broker delivers nothing while the prefetch is used up, and all of these messages may be bad ones. */
    private void makeRoomForOtherProbes(Backlog backlog) {
        int waiting = backlog.waiting();
        if (waiting + 1 < leastPrefetch) {
            return;
        }
        for (int i = 0; i < waiting; i++) {
            Task task = backlog.poll(any -> true);
            if (task != null) {
                postpone(task, backlog);
            }
        }
    }

    private static void postpone(Task task, Backlog backlog) {
        task.incoming().settle(POSTPONED);
        backlog.finish(task);
    }

    /** One permitted call, whose outcome passes the circuit breaker before it is settled. */
    final class Call {
        final Guard.Permit permit;

        private Call(Guard.Permit permit) {
            this.permit = permit;
        }

        void settle(Task task, Outcome outcome) {
            IncomingEvent event = task.incoming();
            if (outcome instanceof Outcome.Failed failed && failed.cause() != null) {
                probes.failed(task);
                var isAttempt = failed.isCausedByMessage()
                        ? CompletableFuture.completedFuture(true)
                        : permit.failed(event.inboxId(), failed.cause(), LONGEST_UNDECIDED);
                var unused = isAttempt.thenAccept(counts -> {
                    if (counts) {
                        monitor.countFailure(task);
                    }
                    event.settle(counts ? failed : POSTPONED);
                });
                return;
            }
            if (outcome == Outcome.Done.HANDLED) {
                permit.succeeded(event.inboxId());
            }
            event.settle(outcome);
        }
    }
}
