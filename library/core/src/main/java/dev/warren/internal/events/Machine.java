package dev.warren.internal.events;

import dev.warren.internal.support.Processors;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * What a service needs of the machine it runs on: time, threads and waiting, and a place to tell what it does. By default the real one, with
 * virtual threads, and a clock that may be another than the system's.
 */
public interface Machine {

    Clock clock();

    /** In whole milliseconds, as everything is stored and said. */
    default Instant now() {
        return clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /** A new one for each service, which shuts it down. */
    default ExecutorService effectThreads() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("effect-", 0).factory());
    }

    /** Where those who wait for a command are told. */
    default Executor answerThreads() {
        return Executors.newVirtualThreadPerTaskExecutor();
    }

    /** Runs what it is given once so much time has passed. */
    default Executor after(Duration time) {
        return CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
    }

    /** Waits until it happens or the time has passed; true if it happened. */
    default boolean happens(CountDownLatch event, Duration within) throws InterruptedException {
        return event.await(within.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns whether the processors have no time to spare. */
    default boolean isSaturated() {
        return false;
    }

    default Tracing tracing() {
        return Tracing.none();
    }

    record Real(Clock clock, Tracing tracing) implements Machine {

        @Override
        public boolean isSaturated() {
            return Processors.areSaturated();
        }
    }
}
