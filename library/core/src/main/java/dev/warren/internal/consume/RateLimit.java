package dev.warren.internal.consume;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Limits the calls that start within any span of one period. It remembers when each has started, because a token bucket
 * and a fixed window both permit up to twice as many in some spans. Thread-safe.
 */
public final class RateLimit {

    private final int calls;
    private final long period;
    private final LongSupplier nanoTime;
    private final Queue<Long> starts = new ArrayDeque<>();
    private int reserved;

    public RateLimit(int calls, Duration period) {
        this(calls, period, System::nanoTime);
    }

    RateLimit(int calls, Duration period, LongSupplier nanoTime) {
        this.calls = calls;
        this.period = period.toNanos();
        this.nanoTime = nanoTime;
    }

    /** Blocks until a call may start, for up to one period. */
    public void acquire() throws InterruptedException {
        while (!tryReserve(Duration.ofNanos(period))) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        start();
    }

    /** Returns how many calls would be permitted now. */
    synchronized int room() {
        long now = nanoTime.getAsLong();
        while (!starts.isEmpty() && now - starts.element() >= period) {
            starts.remove();
        }
        return calls - starts.size() - reserved;
    }

    /** Reserves a place for a call. After a success, the caller must call {@link #start} or {@link #cancel}. */
    boolean tryReserve(Duration longestWait) {
        if (reserve()) {
            return true;
        }
        LockSupport.parkNanos(Math.min(longestWait.toNanos(), untilNextPlace()));
        return reserve();
    }

    private synchronized boolean reserve() {
        if (room() == 0) {
            return false;
        }
        reserved++;
        return true;
    }

    private synchronized long untilNextPlace() {
        return room() > 0 ? 0 : starts.isEmpty() ? period : starts.element() + period - nanoTime.getAsLong();
    }

    /** The period counts from here, because calls that have waited for a connection may all start together. */
    synchronized void start() {
        starts.add(nanoTime.getAsLong());
        reserved--;
    }

    synchronized void cancel() {
        reserved--;
    }
}
