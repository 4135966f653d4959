package dev.warren.internal.handlers;

import java.time.Duration;

/** Waits for the running handlers, and aborts those that exceed the timeout. Not thread-safe. */
final class HandlerShutdown {
    private final WorkerPools workers;
    private final Invoker invoker;
    private final Duration timeout;
    private final Runnable stopConsuming;
    private long deadline;

    HandlerShutdown(WorkerPools workers, Invoker invoker, Duration timeout, Runnable stopConsuming) {
        this.workers = workers;
        this.invoker = invoker;
        this.timeout = timeout;
        this.stopConsuming = stopConsuming;
    }

    /** After an interrupt, the next call continues with the same deadline. */
    void run() throws InterruptedException {
        if (!invoker.isStopping()) {
            deadline = System.nanoTime() + timeout.toNanos();
            stopConsuming.run();
            workers.stop();
        }
        if (!workers.awaitWorkers(Duration.ofNanos(deadline - System.nanoTime()))) {
            invoker.abortRunning();
            workers.awaitWorkers(Duration.ofSeconds(1));
        }
    }
}
