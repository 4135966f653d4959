package dev.warren.internal.saga;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * The places for the calls of one effect in this process. The backlog is in the database. A call waits here only briefly,
 * because its attempt is already counted, and is otherwise given back. Thread-safe.
 */
final class CallQueue {

    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    /** As many calls may wait as have ended in about this time, so that they will probably start before they are given back. */
    private static final long RATE_WINDOW_NANOS = LONGEST_WAIT.toNanos() / 2;

    private record Waiting(long since, Executor threads, Runnable call, Runnable giveBack) {}

    private final int concurrency;
    private final ScheduledExecutorService timer;
    private final IntSupplier permitted;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int running;
    private long windowStart = System.nanoTime();
    private int endedInWindow;
    private int endedInLastWindow;
    private boolean hasBacklog;
    private boolean isExpiryScheduled;
    private boolean isStopped;

    /** @param permitted how many calls the rate limit and the circuit breaker permit now */
    CallQueue(int concurrency, ScheduledExecutorService timer, IntSupplier permitted) {
        this.permitted = permitted;
        this.concurrency = concurrency;
        this.timer = timer;
    }

    /** Returns how many more calls can start soon. */
    synchronized int room() {
        moveWindow();
        int places = concurrency - pending() + Math.max(endedInWindow, endedInLastWindow);
        return isStopped ? 0 : Math.max(0, Math.min(places, permitted.getAsInt() - waiting.size()));
    }

    /** Returns whether a new call may be offered. Otherwise it joins the backlog, which goes first unless no call runs. */
    synchronized boolean admits() {
        boolean admits = room() > 0 && (!hasBacklog || running == 0);
        hasBacklog |= !admits;
        return admits;
    }

    synchronized void backlogIsEmpty() {
        hasBacklog = false;
    }

    synchronized int pending() {
        return running + waiting.size();
    }

    /** Runs exactly one of the two tasks. Neither this method nor {@code giveBack} blocks. */
    synchronized void offer(Executor threads, Runnable call, Runnable giveBack) {
        waiting.add(new Waiting(System.nanoTime(), threads, call, giveBack));
        startWaiting();
        expire();
    }

    private void startWaiting() {
        while (!isStopped && running < concurrency && !waiting.isEmpty()) {
            Waiting next = waiting.remove();
            running++;
            try {
                next.threads().execute(() -> run(next.call()));
            } catch (RejectedExecutionException stopping) {
                running--;
                next.giveBack().run();
            }
        }
    }

    private void run(Runnable call) {
        try {
            call.run();
        } finally {
            synchronized (this) {
                running--;
                moveWindow();
                endedInWindow++;
                startWaiting();
            }
        }
    }

    private void moveWindow() {
        long windows = (System.nanoTime() - windowStart) / RATE_WINDOW_NANOS;
        if (windows > 0) {
            endedInLastWindow = windows == 1 ? endedInWindow : 0;
            endedInWindow = 0;
            windowStart += windows * RATE_WINDOW_NANOS;
        }
    }

    private void expire() {
        long oldestAllowed = System.nanoTime() - LONGEST_WAIT.toNanos();
        while (!waiting.isEmpty() && (isStopped || waiting.element().since() - oldestAllowed <= 0)) {
            hasBacklog = true;
            waiting.remove().giveBack().run();
        }
        if (!waiting.isEmpty() && !isExpiryScheduled) {
            isExpiryScheduled = true;
            var unused =
                    timer.schedule(this::expireOnTime, waiting.element().since() - oldestAllowed, TimeUnit.NANOSECONDS);
        }
    }

    private synchronized void expireOnTime() {
        isExpiryScheduled = false;
        expire();
    }

    synchronized void stop() {
        isStopped = true;
        expire();
    }
}
