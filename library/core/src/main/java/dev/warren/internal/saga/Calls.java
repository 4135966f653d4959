package dev.warren.internal.saga;

import dev.warren.internal.consume.Guard;
import dev.warren.internal.consume.Limits;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.EffectHandler;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the calls of each effect apart, and interrupts and reports those that exceed their timeout. Thread-safe. */
public final class Calls {

    /** How long after a call's timeout the stored timer expires, so that the call can end when it is interrupted. */
    static final Duration MARGIN = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(Calls.class);

    /** A timer for each call would wake a thread for each call. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    /** A call failed after it was interrupted at its timeout. */
    static final class TimedOutException extends Exception {
        TimedOutException(Throwable cause) {
            super(cause);
        }
    }

    private final ProblemLog problems = new ProblemLog(log);
    private final Map<String, CallQueue> queues = new ConcurrentHashMap<>();
    private final Map<String, Guard> guards = new ConcurrentHashMap<>();
    private final Set<Watch> running = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isWatching = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("saga-call-timer").factory());
    private final Set<Runnable> returns = ConcurrentHashMap.newKeySet();
    private final int concurrency;
    private volatile boolean isAborted;

    /** @param concurrency how many calls of each effect may run at a time */
    Calls(int concurrency) {
        this.concurrency = concurrency;
        // The thread ends when no call runs, so there is nothing to close.
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    CallQueue of(String effect) {
        return queues.computeIfAbsent(effect, it -> new CallQueue(concurrency, timer, () -> roomOf(it)));
    }

    private int roomOf(String effect) {
        Guard guard = guard(effect);
        return guard == null ? Integer.MAX_VALUE : guard.room();
    }

    /** To be called before the first call. */
    public void limit(EffectHandler handler) {
        String effect = handler.name();
        var limits = new Limits(handler.calls(), handler.period(), handler.hasCircuitBreaker());
        if (!limits.isEmpty()) {
            guards.put(effect, new Guard("effect " + effect, limits, CHECK_INTERVAL, Clock.systemUTC()));
        }
    }

    /** Returns null for an effect without limits. */
    @Nullable
    Guard guard(String effect) {
        return guards.get(effect);
    }

    public Collection<Guard> guards() {
        return guards.values();
    }

    int pending() {
        return queues.values().stream().mapToInt(CallQueue::pending).sum();
    }

    void stop() {
        queues.values().forEach(CallQueue::stop);
    }

    /** @param giveBack is among the results of {@link #abort} while the call runs */
    void run(Runnable call, Runnable giveBack) {
        returns.add(giveBack);
        try {
            call.run();
        } finally {
            returns.remove(giveBack);
        }
    }

    /** Returns the tasks that give the running calls back. From now on, their failures are not to be reported. */
    List<Runnable> abort() {
        var all = List.copyOf(returns);
        isAborted = true;
        return all;
    }

    boolean isAborted() {
        return isAborted;
    }

    /** Makes a call on this thread, and interrupts it at its timeout. */
    <T> T within(Duration timeout, String effect, Callable<T> call) throws Exception {
        var watch = new Watch(effect, timeout);
        running.add(watch);
        watchRunning();
        try {
            T result = call.call();
            if (!watch.isOverdue) {
                problems.ended(effect, "A call of effect " + effect + " has ended within its timeout again");
            }
            return result;
        } catch (Exception e) {
            throw watch.isOverdue && !(e instanceof NonRetryableException) ? new TimedOutException(e) : e;
        } finally {
            watch.end();
        }
    }

    private void watchRunning() {
        if (!running.isEmpty() && isWatching.compareAndSet(false, true)) {
            Runnable check = () -> {
                running.forEach(Watch::interruptIfOverdue);
                isWatching.set(false);
                watchRunning();
            };
            var unused = timer.schedule(check, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Returns the calls that have ignored their interruption, and so keep their places. */
    List<Unfinished> overdue() {
        return running.stream()
                .filter(it -> it.isOverdue)
                .map(it -> new Unfinished(
                        Unfinished.Kind.DUE,
                        Duration.ofNanos(System.nanoTime() - it.began).minus(it.timeout),
                        "a call of effect %s has run beyond its timeout".formatted(it.effect)))
                .toList();
    }

    private final class Watch {
        final Thread thread = Thread.currentThread();
        final long began = System.nanoTime();
        final String effect;
        final Duration timeout;
        volatile boolean isOverdue;

        Watch(String effect, Duration timeout) {
            this.effect = effect;
            this.timeout = timeout;
        }

        synchronized void interruptIfOverdue() {
            if (!isOverdue && System.nanoTime() - began >= timeout.toNanos() && running.contains(this)) {
                var place = new TimeoutException("The call was here");
                place.setStackTrace(thread.getStackTrace());
                isOverdue = true;
                thread.interrupt();
                problems.occurred(
                        effect,
                        ("A call of effect %s has exceeded its timeout of %s and is interrupted, which can fail the"
                                        + " attempt. If this repeats, check the system that it calls, or raise the step's"
                                        + " timeout")
                                .formatted(effect, Settings.written(timeout)),
                        place);
            }
        }

        synchronized void end() {
            running.remove(this);
            if (isOverdue) {
                Thread.interrupted();
            }
        }
    }
}
