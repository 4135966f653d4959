package dev.warren.internal.jdbc;

import java.time.Duration;

/** Limits how many rows a gauge reads: it counts up to a maximum, and less often the more it finds. Thread-safe. */
public final class GaugeCount {
    public static final int MOST = 10_000;

    private static final Duration PAUSE_PER_ROW = Duration.ofMillis(3);

    private volatile long next = System.nanoTime();

    public boolean isDue() {
        return System.nanoTime() - next >= 0;
    }

    public void counted(long rows, Duration shortestPause) {
        next = System.nanoTime() + Math.max(shortestPause.toNanos(), PAUSE_PER_ROW.toNanos() * Math.min(rows, MOST));
    }
}
