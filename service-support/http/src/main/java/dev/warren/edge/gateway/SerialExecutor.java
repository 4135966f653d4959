package dev.warren.edge.gateway;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Runs tasks one at a time and in order, without a lock that would block an event loop. A task runs on the calling
 * thread, or after the task that is running, on that task's thread. Thread-safe.
 */
final class SerialExecutor implements Executor {

    private final AtomicReference<CompletableFuture<?>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(true));
    private final Consumer<Throwable> onFailure;

    /** @param onFailure receives what a task throws, before the next task runs */
    SerialExecutor(Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
    }

    @Override
    public void execute(Runnable task) {
        var done = new CompletableFuture<Boolean>();
        last.getAndSet(done).thenRun(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                onFailure.accept(e);
            } finally {
                done.complete(true);
            }
        });
    }
}
