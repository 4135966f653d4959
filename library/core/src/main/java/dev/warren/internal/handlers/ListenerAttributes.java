package dev.warren.internal.handlers;

import dev.warren.internal.consume.Limits;
import dev.warren.internal.support.Routes;
import dev.warren.messaging.Retries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The attributes of an adapter's {@code @WarrenListener}, with the meanings and defaults that it documents. */
public record ListenerAttributes(
        String name,
        int concurrency,
        boolean transactional,
        int batchSize,
        Optional<Duration> batchTime,
        Optional<Duration> timeout,
        int retries,
        Optional<Duration> retryDelay,
        Optional<Duration> maxRetryDelay,
        List<Class<? extends Throwable>> noRetryFor,
        Limits limits,
        Queues queues) {

    /**
     * @param declared the attribute as it is written, which is the same in all instances
     * @param names its resolved values
     */
    public record Queues(List<String> declared, List<String> names, Map<String, Routes.Temporary> temporary) {
        public static final Queues NONE = new Queues(List.of(), List.of(), Map.of());
    }

    private static final int SCHEDULE_OF_THE_EVENT = -1;
    private static final Pattern RATE = Pattern.compile("([0-9]{1,9})/([0-9P].*)");

    /** @param rate empty, or such as {@code 10/1s} */
    public static Limits limits(String rate, boolean circuitBreaker, Function<String, Duration> durations) {
        Limits limits = circuitBreaker ? Limits.NONE.withCircuitBreaker() : Limits.NONE;
        if (rate.isEmpty()) {
            return limits;
        }
        var parts = RATE.matcher(rate);
        if (!parts.matches()) {
            throw new IllegalArgumentException("rateLimit must be a number and a period such as 10/1s but was " + rate);
        }
        return limits.withRate(Integer.parseInt(parts.group(1)), durations.apply(parts.group(2)));
    }

    /**
     * Returns empty if the schedule of the event applies.
     *
     * @throws IllegalArgumentException if an attribute is out of range or lacks another one
     */
    public Optional<Retries> ownRetries() {
        if (retries == SCHEDULE_OF_THE_EVENT && (retryDelay.isPresent() || maxRetryDelay.isPresent())) {
            throw new IllegalArgumentException(
                    "retryDelay and maxRetryDelay need a number of retries; set retries too");
        }
        if (retries == SCHEDULE_OF_THE_EVENT && noRetryFor.isEmpty()) {
            return Optional.empty();
        }
        Retries schedule = schedule();
        for (var type : noRetryFor) {
            schedule = schedule.except(type);
        }
        return Optional.of(schedule);
    }

    private Retries schedule() {
        Duration first = retryDelay.orElse(Duration.ofSeconds(1));
        return switch (retries) {
            case SCHEDULE_OF_THE_EVENT -> Retries.DEFAULT;
            case 0 -> Retries.NONE;
            default ->
                maxRetryDelay
                        .map(longest -> Retries.exponential(retries, first, longest))
                        .orElseGet(() -> Retries.times(retries, first));
        };
    }
}
