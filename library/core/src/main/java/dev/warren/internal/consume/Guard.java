package dev.warren.internal.consume;

import dev.warren.internal.support.Settings;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Applies the {@link Limits} of one handler or effect in this instance. Thread-safe. */
public final class Guard {

    private static final long RECENTLY_NANOS = Duration.ofSeconds(2).toNanos();

    private final String name;
    private final Limits limits;
    private final Duration longestWait;
    private final @Nullable RateLimit rate;
    private final @Nullable Breaker breaker;
    private volatile long limitedAt = System.nanoTime() - RECENTLY_NANOS;

    /**
     * @param name such as {@code handler mail}
     * @param longestWait how long {@link #tryAcquire} waits for the rate limit
     */
    public Guard(String name, Limits limits, Duration longestWait, Clock clock) {
        this(name, limits, longestWait, clock, new HashMap<>());
    }

    /** @param shared the rate limits by their {@linkplain Limits#declaration declaration}; a missing one is added */
    public Guard(String name, Limits limits, Duration longestWait, Clock clock, Map<Object, RateLimit> shared) {
        this.name = name;
        this.limits = limits;
        breaker = limits.hasCircuitBreaker() ? new Breaker(name, clock) : null;
        this.longestWait = longestWait;
        rate = limits.calls() == 0
                ? null
                : shared.computeIfAbsent(
                        Objects.requireNonNullElse(limits.declaration(), name),
                        it -> new RateLimit(limits.calls(), limits.period()));
    }

    public Limits limits() {
        return limits;
    }

    public boolean hasCircuitBreaker() {
        return breaker != null;
    }

    public boolean isOpen() {
        return breaker != null && breaker.outage() != null;
    }

    /** Returns whether work is expected to wait at the moment. */
    public boolean holdsBack() {
        return isOpen() || System.nanoTime() - limitedAt < RECENTLY_NANOS;
    }

    /** Returns how many calls would be permitted now. */
    public int room() {
        int byRate = rate == null ? Integer.MAX_VALUE : rate.room();
        return breaker != null && isOpen() ? Math.min(byRate, breaker.permitsCall() ? 1 : 0) : byRate;
    }

    /** Returns whether the last call for this work has failed. */
    public boolean hasFailed(Object message) {
        return breaker != null && breaker.hasFailed(message);
    }

    /** Returns the permission for a call that starts now, which the caller closes, or null if the call must wait. */
    public @Nullable Permit tryAcquire() {
        Permit permit = tryReserve();
        if (permit != null) {
            permit.start();
        }
        return permit;
    }

    /** Like {@link #tryAcquire}, for a call that begins later, with {@link Permit#start}, or not at all. */
    public @Nullable Permit tryReserve() {
        Breaker.Call call = breaker == null ? null : breaker.begin();
        if (breaker != null && call == null) {
            return null;
        }
        if (rate == null || rate.tryReserve(longestWait)) {
            return new Permit(call, rate);
        }
        limitedAt = System.nanoTime();
        if (call != null) {
            call.isInconclusive();
        }
        return null;
    }

    public void measure(MeterRegistry meters) {
        if (breaker != null) {
            Gauge.builder("warren.dependency.available", this, it -> it.isOpen() ? 0 : 1)
                    .description(
                            "1 while the external dependency is available, 0 while its circuit breaker suspends calls")
                    .tag("dependency", name)
                    .register(meters);
        }
    }

    /** Adds the guards to the service's health details, if there are any. */
    public static void describe(Collection<Guard> guards, Map<String, Object> health) {
        var breakers = new TreeMap<String, String>();
        var rates = new TreeMap<String, String>();
        for (Guard it : guards) {
            if (it.breaker != null) {
                breakers.put(it.name, Objects.requireNonNullElse(it.breaker.outage(), "closed"));
            }
            if (it.rate != null) {
                rates.put(
                        it.name,
                        "%s per %s in each instance"
                                .formatted(it.limits.calls(), Settings.written(it.limits.period())));
            }
        }
        if (!breakers.isEmpty()) {
            health.put("circuitBreakers", breakers);
        }
        if (!rates.isEmpty()) {
            health.put("rateLimits", rates);
        }
    }

    /** Takes the result of one call. Closing it without a result reports nothing about the other system. Not thread-safe. */
    public static final class Permit implements AutoCloseable {

        private Breaker.@Nullable Call call;
        private @Nullable RateLimit reserved;
        private final boolean isProbe;
        private boolean hasFailed;

        private Permit(Breaker.@Nullable Call call, @Nullable RateLimit reserved) {
            this.call = call;
            this.reserved = reserved;
            isProbe = call != null && call.isProbe();
        }

        /** Returns whether the call tests an open circuit breaker. */
        public boolean isProbe() {
            return isProbe;
        }

        public boolean isFailedProbe() {
            return isProbe && hasFailed;
        }

        /** Counts the call against the rate limit, unless that has been done. */
        public void start() {
            if (reserved != null) {
                reserved.start();
                reserved = null;
            }
        }

        /** @param message identifies the work in all its attempts */
        public void succeeded(Object message) {
            take().ifPresent(it -> it.succeeded(message));
        }

        /**
         * Returns whether the failure counts as an attempt. Code that depends on the result must not block.
         *
         * @param longestWait after this time, a failure that is still undecided counts
         */
        public CompletableFuture<Boolean> failed(Object message, Throwable cause, Duration longestWait) {
            hasFailed = true;
            return take().map(it -> it.failed(message, cause, longestWait))
                    .orElseGet(() -> CompletableFuture.completedFuture(true));
        }

        @Override
        public void close() {
            if (reserved != null) {
                reserved.cancel();
                reserved = null;
            }
            take().ifPresent(Breaker.Call::isInconclusive);
        }

        private Optional<Breaker.Call> take() {
            var taken = Optional.ofNullable(call);
            call = null;
            return taken;
        }
    }
}
