package dev.warren.local;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Polling;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition, never for time alone. */
public final class Await {
    /**
     * The limit for a test that waits for something that must happen: two minutes. It only ends a test that would otherwise hang, so it is far
     * longer than a slow machine needs.
     */
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private Await() {}

    /**
     * Blocks until the condition holds, and at most as long as the timeout. Looks every 20 ms at first, and every 250 ms in the end: who waits for a
     * start must not take the processor from it.
     *
     * @return whether the condition held in time
     * @throws LocalException {@code INTERRUPTED} when the waiting thread is interrupted; its interrupt flag stays set
     */
    public static boolean until(Duration timeout, BooleanSupplier condition) {
        return Polling.until(timeout, condition);
    }

    /** The same for a condition that costs something to look at: looks once in each interval. */
    public static boolean until(Duration timeout, Duration interval, BooleanSupplier condition) {
        return Polling.until(timeout, interval, condition);
    }
}
