package dev.warren.messaging.handlers;

import dev.warren.messaging.consume.IncomingEvent;
import dev.warren.messaging.consume.Outages.AbandonedException;
import dev.warren.messaging.consume.Outcome;
import dev.warren.messaging.limit.Guard;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Runs the tasks of a handler that has a rate limit or a circuit breaker. Thread-safe. */
record GuardedExecution(Guard guard, Executions executions, Monitor monitor) {

    /** A thread then checks for a pause, a shutdown and a dry run. */
    static final Duration LONGEST_WAIT = Duration.ofMillis(100);

    /** Both times keep a message well within the broker's consumer timeout. */
    private static final Duration LONGEST_UNDECIDED = Duration.ofMinutes(10);

    private static final Duration LONGEST_IN_MEMORY = Duration.ofMinutes(1);

    private static final Outcome POSTPONED = new Outcome.Postponed("its handler's circuit breaker is open");

    /** Returns false if the task has to wait. */
    boolean run(Task task, ConnectionBudget.Share connections) throws AbandonedException {
        try (Guard.Permit permit = guard.tryAcquire()) {
            if (permit != null) {
                executions.alone(reportingTo(permit, task), connections);
                return true;
            }
        }
        if (guard.isOpen()) {
            if (System.nanoTime() - task.arrivedAt() > LONGEST_IN_MEMORY.toNanos()) {
                task.incoming().settle(POSTPONED);
                return true;
            }
            LockSupport.parkNanos(LONGEST_WAIT.toNanos());
        }
        return false;
    }

    private Task reportingTo(Guard.Permit permit, Task task) {
        IncomingEvent it = task.incoming();
        var reporting = new IncomingEvent(
                it.route(),
                it.delivery(),
                it.event(),
                it.inboxId(),
                it.span(),
                (event, outcome) -> settle(permit, task, outcome));
        return new Task(task.number(), task.key(), reporting, task.handler(), task.arrivedAt());
    }

    private void settle(Guard.Permit permit, Task task, Outcome outcome) {
        IncomingEvent event = task.incoming();
        if (outcome instanceof Outcome.Failed failed && failed.cause() != null) {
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
