package dev.warren.internal.handlers;

import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.support.Supervisor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** The threads and backlog of one handler with concurrency, or the single thread that the default handlers share. */
final class Workers implements Executor {

    private static final Logger log = LoggerFactory.getLogger(Workers.class);

    /**
     * What all groups of workers use.
     *
     * @param guarded by the name of their handler
     * @param chained set if transactions may run in a {@link TransactionChain}
     */
    record Shared(
            Executions executions,
            HandlerQueues queues,
            Map<String, GuardedExecution> guarded,
            Optional<HandlerEnvironment> chained) {}

    final Backlog backlog = new Backlog();
    private final AtomicLong arrivals = new AtomicLong();
    private final ConnectionBudget.Share connections;
    private final Shared shared;
    private final List<Thread> threads;

    Workers(String name, int concurrency, ConnectionBudget.Share connections, Shared shared) {
        this.connections = connections;
        this.shared = shared;
        threads = IntStream.range(0, concurrency)
                .mapToObj(i -> Supervisor.PROCESS.thread(name + "-" + i, () -> false, this::run))
                .toList();
    }

    void start() {
        threads.forEach(Thread::start);
    }

    /** Queues an event for {@link #run}. Never blocks. */
    void submit(IncomingEvent event, HandlerDefinition handler) {
        backlog.add(newTask(event, handler));
    }

    Task newTask(IncomingEvent event, HandlerDefinition handler) {
        String subject = handler.ordered() ? Headers.text(event.delivery().properties(), "cloudEvents:subject") : null;
        Object key =
                subject == null ? event.inboxId() : Objects.requireNonNullElse(handler.givenName(), "") + " " + subject;
        return new Task(arrivals.incrementAndGet(), key, event, handler, System.nanoTime(), null);
    }

    /** The loop of each thread. */
    private void run() {
        releaseUnfinished();
        while (true) {
            try {
                Runnable work = backlog.take(tasks -> () -> work(tasks));
                if (work == null) {
                    return;
                }
                work.run();
            } catch (InterruptedException e) {
                log.debug("Ignored an interrupt flag that a handler left set on its thread", e);
            }
        }
    }

    private void work(List<Task> tasks) {
        try {
            Task first = tasks.getFirst();
            GuardedExecution guarded = shared.guarded().get(first.handler().name());
            // Such a handler has no batches, so this is the only task.
            if (guarded != null && !first.isStale()) {
                if (isPaused(first)) {
                    first.settle(new Outcome.Paused());
                    backlog.finish(first);
                } else {
                    guarded.run(first, backlog, connections);
                }
                return;
            }
            var notStarted = handle(tasks).stream().map(Task::number).collect(Collectors.toSet());
            for (Task task : tasks) {
                if (notStarted.contains(task.number())) {
                    backlog.putBack(task);
                } else {
                    backlog.finish(task);
                }
            }
        } catch (AbandonedException e) {
            // The tasks may be from several channels, and the broker requeues only those of a closed one.
            releaseUnfinished();
        } catch (RuntimeException | Error e) {
            releaseUnfinished();
            log.error(
                    "The outcome of {} messages could not be recorded; they will be redelivered. If this repeats, fix"
                            + " the cause",
                    tasks.size(),
                    e);
        } finally {
            MDC.clear();
        }
    }

    private List<Task> handle(List<Task> tasks) throws AbandonedException {
        if (tasks.size() > 1 && tasks.stream().noneMatch(task -> task.isStale() || isPaused(task))) {
            var notStarted = shared.executions().handleBatch(tasks, connections);
            if (notStarted.isPresent()) {
                return notStarted.get();
            }
        }
        for (Task task : tasks) {
            if (task.isStale()) {
                continue;
            }
            task.addToLogContext();
            if (isPaused(task)) {
                task.settle(new Outcome.Paused());
            } else if (shared.chained().isPresent() && TransactionChain.accepts(task)) {
                handleWithFollowing(task, shared.chained().get());
            } else {
                shared.executions().handleAlone(task, connections);
            }
        }
        return List.of();
    }

    private void handleWithFollowing(Task first, HandlerEnvironment environment) {
        connections.acquire();
        try (var chain = new TransactionChain(environment, backlog, task -> !task.isStale() && !isPaused(task))) {
            shared.executions().handle(first, chain);
            for (Task task = chain.next(); task != null; task = chain.next()) {
                task.addToLogContext();
                try {
                    shared.executions().handle(task, chain);
                } catch (RuntimeException | Error e) {
                    ReconnectingConnection.abort(task.delivery().channel());
                    throw e;
                } finally {
                    backlog.finish(task);
                }
            }
        } catch (AbandonedException e) {
            Executions.logAbandoned(first);
        } finally {
            connections.release();
        }
    }

    private boolean isPaused(Task task) {
        return shared.queues().isPaused(task.handler().name());
    }

    /** Returns the tasks that a failure has left with this thread to the broker, and frees their keys. */
    private void releaseUnfinished() {
        for (Task task : backlog.unfinished()) {
            ReconnectingConnection.abort(task.delivery().channel());
            backlog.finish(task);
        }
    }

    /** Runs a dry run ahead of the waiting tasks, with one of the group's connections. */
    @Override
    public void execute(Runnable dryRun) {
        backlog.add(() -> {
            connections.acquire();
            try {
                dryRun.run();
            } finally {
                connections.release();
            }
        });
    }

    /** Returns whether all threads have ended by a time of {@link System#nanoTime}. A handler may itself be the caller. */
    boolean awaitEnd(long deadline) throws InterruptedException {
        for (Thread thread : threads) {
            if (thread.isAlive()
                    && !thread.equals(Thread.currentThread())
                    && !thread.join(Duration.ofNanos(deadline - System.nanoTime()))) {
                return false;
            }
        }
        return true;
    }
}
