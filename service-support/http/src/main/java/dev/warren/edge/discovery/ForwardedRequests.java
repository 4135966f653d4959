package dev.warren.edge.discovery;

import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the requests that other gateways forward to this instance. A busy gateway learns late of a deregistration, and
 * cannot retry a POST whose connection closes, so a shutdown first lets these requests cease. Thread-safe.
 */
@Singleton
public final class ForwardedRequests {

    /** An instance that has received none for so long shuts down at once. */
    private static final Duration RECENT = Duration.ofSeconds(5);

    private final Semaphore arrivals = new Semaphore(0);
    private volatile long lastAt = System.nanoTime() - RECENT.toNanos();
    private volatile boolean isDraining;

    /** Never blocks. */
    public void arrived() {
        lastAt = System.nanoTime();
        if (isDraining) {
            arrivals.release();
        }
    }

    /** Blocks until none has arrived for {@code quietPeriod}, or for at most {@code limit}. */
    void drain(Duration quietPeriod, Duration limit) throws InterruptedException {
        isDraining = true;
        long start = System.nanoTime();
        boolean isActive = start - lastAt < RECENT.toNanos();
        while (isActive) {
            long left = limit.toNanos() - (System.nanoTime() - start);
            isActive = left > 0 && arrivals.tryAcquire(Math.min(left, quietPeriod.toNanos()), TimeUnit.NANOSECONDS);
        }
    }
}
