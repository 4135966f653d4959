package dev.warren.internal.consume;

import dev.warren.internal.support.MonotonicClock;
import dev.warren.internal.support.ProblemLog;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A circuit breaker that also decides whether a failure counts as an attempt. The first failures of an outage precede
 * its detection, so each failure stays undecided until the breaker opens, a later call succeeds, or calls cease.
 * Thread-safe.
 */
final class Breaker {

    /** This many different messages must fail without a success in between. */
    static final int FAILURES = 10;

    static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);
    static final Duration QUIET = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(Guard.class);
    private static final int MOST_REMEMBERED = 10_000;

    /** If it opens again within this time, bad messages are as likely a cause as another outage. */
    private static final Duration RELAPSE = Duration.ofMinutes(1);

    /** @param nextCall the number of the first call that began after the failure */
    private record Undecided(long nextCall, Instant latest, CompletableFuture<Boolean> counts) {}

    private final ProbingBreaker permits;
    private final CircuitBreaker breaker;
    private final Clock clock;
    private final ProblemLog problems = new ProblemLog(log);
    private final List<Undecided> undecided = new ArrayList<>();

    /** Each counts towards opening only once, so that bad messages cannot open the breaker repeatedly. */
    private final Set<Object> failedBefore = new LinkedHashSet<>();

    private long calls;
    private int running;
    private Instant lastCallAt = Instant.EPOCH;
    private Instant closedAt = Instant.EPOCH;
    private boolean isCheckScheduled;
    private volatile @Nullable String outage;

    Breaker(String name, Clock clock) {
        this.clock = new MonotonicClock(clock);
        permits = new ProbingBreaker(
                name,
                CircuitBreakerConfig.custom()
                        .slidingWindowSize(FAILURES)
                        .minimumNumberOfCalls(FAILURES)
                        .failureRateThreshold(100),
                PROBE_INTERVAL,
                clock);
        breaker = permits.breaker();
    }

    /** Returns since when and why the breaker is open, or null if it is closed. */
    @Nullable
    String outage() {
        return outage;
    }

    synchronized boolean hasFailed(Object message) {
        return failedBefore.contains(message);
    }

    synchronized boolean permitsCall() {
        return permits.permitsCall();
    }

    /** Returns null while the breaker is open and no probe is due. */
    synchronized @Nullable Call begin() {
        if (!permits.tryAcquirePermission()) {
            return null;
        }
        running++;
        return new Call(calls++, outage != null);
    }

    /** Counts the failures that no further call will explain. */
    synchronized void check() {
        Instant now = clock.instant();
        boolean isQuiet = running == 0 && now.isAfter(lastCallAt.plus(QUIET));
        decide(it -> isQuiet || now.isAfter(it.latest()), true);
    }

    private synchronized void checkLater() {
        if (!undecided.isEmpty() && !isCheckScheduled) {
            isCheckScheduled = true;
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
                    .execute(this::checkOnTime);
        }
    }

    private synchronized void checkOnTime() {
        isCheckScheduled = false;
        check();
        checkLater();
    }

    private void decide(Predicate<Undecided> which, boolean counts) {
        var decided = undecided.stream().filter(which).toList();
        undecided.removeAll(decided);
        decided.forEach(it -> it.counts().complete(counts));
    }

    /** One permitted call. Exactly one of its methods must be called. */
    final class Call {

        private final long number;
        private final boolean isProbe;

        private Call(long number, boolean isProbe) {
            this.number = number;
            this.isProbe = isProbe;
        }

        boolean isProbe() {
            return isProbe;
        }

        void succeeded(Object message) {
            synchronized (Breaker.this) {
                end();
                failedBefore.remove(message);
                if (isProbe) {
                    closedAt = lastCallAt;
                }
                // A call from before the breaker opened is no evidence that the outage has ended.
                if (isProbe || outage == null) {
                    breaker.onSuccess(0, TimeUnit.NANOSECONDS);
                    outage = null;
                    problems.ended("open", "The circuit breaker of %s is closed again".formatted(breaker.getName()));
                    decide(it -> it.nextCall() <= number, true);
                }
            }
        }

        CompletableFuture<Boolean> failed(Object message, Throwable cause, Duration longestWait) {
            synchronized (Breaker.this) {
                end();
                boolean isNew = failedBefore.add(message);
                if (failedBefore.size() > MOST_REMEMBERED) {
                    failedBefore.remove(failedBefore.iterator().next());
                }
                if (isProbe || (isNew && outage == null)) {
                    breaker.onError(0, TimeUnit.NANOSECONDS, cause);
                }
                var counts = new CompletableFuture<Boolean>();
                undecided.add(new Undecided(calls, lastCallAt.plus(longestWait), counts));
                if (breaker.getState() != CircuitBreaker.State.CLOSED) {
                    opened(cause);
                }
                checkLater();
                return counts;
            }
        }

        void isInconclusive() {
            synchronized (Breaker.this) {
                end();
                if (isProbe) {
                    breaker.releasePermission();
                }
            }
        }

        private void end() {
            running--;
            lastCallAt = clock.instant();
        }
    }

    private void opened(Throwable cause) {
        if (outage == null) {
            // Without the exception's message, which may be personal.
            outage = "open since %s after %s"
                    .formatted(
                            lastCallAt.truncatedTo(ChronoUnit.SECONDS),
                            cause.getClass().getSimpleName());
            // Otherwise every ten bad messages would stop the good ones for a whole interval.
            if (lastCallAt.isBefore(closedAt.plus(RELAPSE))) {
                permits.probeNow();
            }
        }
        problems.occurred(
                "open",
                "The circuit breaker of %s is open. Its work waits until a probe succeeds. Check the system that it calls"
                        .formatted(breaker.getName()),
                cause);
        decide(it -> true, false);
    }
}
