package dev.warren.local.internal.system;

import dev.warren.local.errors.LocalException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;

/** Waits for a condition, never for time alone. */
public final class Polling {
    private static final long SHORTEST_PAUSE = Duration.ofMillis(20).toNanos();
    private static final long LONGEST_PAUSE = Duration.ofMillis(250).toNanos();

    private Polling() {}

    /**
     * Blocks until the condition holds, and at most as long as the timeout. Looks every 20 ms at first, and every 250 ms in the end: who waits for a
     * start must not take the processor from it.
     *
     * @return whether the condition held in time
     * @throws LocalException {@code INTERRUPTED} when the waiting thread is interrupted; its interrupt flag stays set
     */
    public static boolean until(Duration timeout, BooleanSupplier condition) {
        return until(timeout, waited -> Math.clamp(waited / 10, SHORTEST_PAUSE, LONGEST_PAUSE), condition);
    }

    /** The same for a condition that costs something to look at: looks once in each interval. */
    public static boolean until(Duration timeout, Duration interval, BooleanSupplier condition) {
        return until(timeout, waited -> interval.toNanos(), condition);
    }

    private static boolean until(Duration timeout, LongUnaryOperator pauseAfter, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long waited = System.nanoTime() - start;
            if (waited >= timeout.toNanos()) {
                return false;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new LocalException("INTERRUPTED", "stopped waiting because the thread was interrupted");
            }
            LockSupport.parkNanos(Math.min(pauseAfter.applyAsLong(waited), timeout.toNanos() - waited));
        }
        return true;
    }
}
