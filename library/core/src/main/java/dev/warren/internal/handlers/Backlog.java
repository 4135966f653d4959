package dev.warren.internal.handlers;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The tasks that wait for a group of threads, in the order of arrival and one at a time for each key. Thread-safe. */
final class Backlog {

    private final PriorityQueue<Task> ready = new PriorityQueue<>(Comparator.comparingLong(Task::number));
    /** For each key that has a ready or running task, the tasks behind that one. */
    private final Map<Object, Queue<Task>> behind = new HashMap<>();

    private final Queue<Runnable> dryRuns = new ArrayDeque<>();

    /** The thread that has taken each unfinished task. */
    private final Map<Task, Thread> taken = new IdentityHashMap<>();

    private boolean closed;

    synchronized void add(Task task) {
        Queue<Task> waiting = behind.get(task.key());
        if (waiting == null) {
            try {
                behind.put(task.key(), new ArrayDeque<>(0));
                makeReady(task);
            } catch (OutOfMemoryError e) {
                // No task would ever release the key.
                behind.remove(task.key());
                throw e;
            }
        } else {
            waiting.add(task);
        }
    }

    /** Adds a dry run, which must run on the handlers' threads. It goes before the tasks. */
    synchronized void add(Runnable dryRun) {
        dryRuns.add(dryRun);
        notify();
    }

    /**
     * Blocks until there is work, and returns null once the backlog is closed.
     *
     * @param work makes the work for one task, or for a batch of one handler; it calls {@link #finish} or {@link
     *     #putBack} for each
     */
    synchronized @Nullable Runnable take(Function<List<Task>, Runnable> work) throws InterruptedException {
        while (!closed && ready.isEmpty() && dryRuns.isEmpty()) {
            wait();
        }
        if (closed) {
            return null;
        }
        if (!dryRuns.isEmpty()) {
            return dryRuns.remove();
        }
        Task first = takeReady();
        var tasks = new ArrayList<>(List.of(first));
        while (tasks.size() < first.handler().execution().batchSize() && canJoin(first, ready.peek())) {
            tasks.add(takeReady());
        }
        return work.apply(tasks);
    }

    /** Takes the first ready task without waiting, if it is wanted and no dry run is ahead of it. */
    synchronized @Nullable Task poll(Predicate<Task> wanted) {
        return !closed && dryRuns.isEmpty() && !ready.isEmpty() && wanted.test(ready.element()) ? takeReady() : null;
    }

    /** Like each change here, it allocates before it removes, so that a full heap loses no task. */
    private Task takeReady() {
        taken.put(ready.element(), Thread.currentThread());
        return ready.remove();
    }

    /** Returns the tasks that the current thread has taken, and has neither finished nor put back. */
    synchronized List<Task> unfinished() {
        return taken.keySet().stream()
                .filter(task -> Thread.currentThread().equals(taken.get(task)))
                .toList();
    }

    private static boolean canJoin(Task first, @Nullable Task next) {
        return next != null
                && first.isBatchable()
                && next.isBatchable()
                && next.handler().name().equals(first.handler().name());
    }

    /** Lets the next task with the same key run. */
    synchronized void finish(Task task) {
        Queue<Task> waiting = Objects.requireNonNull(
                behind.get(task.key()), "Internal error: a handler call finished that was not registered as running");
        Task next = waiting.peek();
        if (next == null) {
            behind.remove(task.key());
        } else {
            makeReady(next);
            waiting.remove();
        }
        taken.remove(task);
    }

    /** Returns a task that was taken but not started. */
    synchronized void putBack(Task task) {
        makeReady(task);
        taken.remove(task);
    }

    /** Returns a task that was taken but not started, and takes the ready one that is last in the order. */
    synchronized Task exchange(Task task, Comparator<Task> order) {
        Task last = ready.stream().filter(it -> !it.isStale()).max(order).orElse(task);
        if (order.compare(last, task) <= 0) {
            return task;
        }
        putBack(task);
        taken.put(last, Thread.currentThread());
        ready.removeIf(it -> it.number() == last.number());
        return last;
    }

    /** Returns the number of tasks that no thread has taken. */
    synchronized int waiting() {
        return ready.size() + behind.values().stream().mapToInt(Queue::size).sum();
    }

    private void makeReady(Task task) {
        ready.add(task);
        notify();
    }

    /** Without this, every reconnection would add the same messages again behind a handler that hangs. */
    synchronized void removeStale() {
        behind.values().forEach(waiting -> waiting.removeIf(Task::isStale));
        ready.stream().filter(Task::isStale).forEach(task -> taken.put(task, Thread.currentThread()));
        ready.removeIf(taken::containsKey);
        unfinished().forEach(this::finish);
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
