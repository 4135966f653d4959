package dev.warren.internal.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Threads that go on until they are interrupted, and how they wait for things that happen once. */
public final class Waits {

    private static final ThreadLocal<Boolean> background = ThreadLocal.withInitial(() -> false);

    private Waits() {}

    /** What a thread does. */
    public interface Task {
        void run() throws InterruptedException;
    }

    /**
     * Returns an unstarted daemon thread that runs the task until it returns or is interrupted. After any other failure,
     * the {@link Supervisor} runs it again.
     */
    public static Thread thread(String name, Task task) {
        return thread(name, () -> false, () -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Like the other method, for a task that calls application code: only the stop ends it, not an interrupt. */
    public static Thread thread(String name, BooleanSupplier isStopped, Task task) {
        return Supervisor.PROCESS.thread(name, isStopped, () -> {
            runsBackgroundJob();
            task.run();
        });
    }

    /** Blocks until the event has happened, however long that takes. */
    public static void until(CompletableFuture<?> event) throws InterruptedException {
        happens(event, Duration.ofMillis(Long.MAX_VALUE));
    }

    /** Returns true as soon as the event has happened, false if it has not within the time. */
    public static boolean happens(CompletableFuture<?> event, Duration within) throws InterruptedException {
        try {
            event.get(within.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("A background operation failed while this thread was waiting for it", e);
        }
    }

    /** Marks the calling thread as one that repeats failed work, so its database connection may be closed without proof. */
    public static void runsBackgroundJob() {
        background.set(true);
    }

    public static boolean isBackgroundJob() {
        return background.get();
    }
}
