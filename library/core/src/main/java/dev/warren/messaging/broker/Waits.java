package dev.warren.messaging.broker;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.internal.jdbc.ConnectionWatchdog;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apiguardian.api.API;

/** Threads that go on until they are interrupted, and how they wait for things that happen once. */
@API(status = INTERNAL)
public final class Waits {

    private Waits() {}

    /** What a thread does. */
    public interface Task {
        void run() throws InterruptedException;
    }

    /** A thread that keeps no process alive, to be started. */
    public static Thread thread(String name, Task task) {
        return Thread.ofPlatform().name(name).daemon().unstarted(() -> {
            ConnectionWatchdog.runsBackgroundJob();
            try {
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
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
}
