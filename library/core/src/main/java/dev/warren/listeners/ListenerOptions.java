package dev.warren.listeners;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.HandlerBuilder;
import dev.warren.internal.listener.Listener;
import dev.warren.messaging.Retries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The attributes of an adapter's {@code @WarrenListener}, with the meanings and defaults that it documents. */
@API(status = INTERNAL)
public record ListenerOptions(
        String name,
        int concurrency,
        boolean transactional,
        int batchSize,
        Optional<Duration> batchTime,
        Optional<Duration> timeout,
        int retries,
        Optional<Duration> retryDelay,
        Optional<Duration> maxRetryDelay,
        List<Class<? extends Throwable>> noRetryFor)
        implements Listener.Options {

    private static final int SCHEDULE_OF_THE_EVENT = -1;

    /** @throws IllegalArgumentException if an attribute is out of range or lacks another one */
    @Override
    public void applyTo(HandlerBuilder<?> handler) {
        if (concurrency != 0) {
            handler.concurrency(concurrency);
        }
        if (batchSize != 1) {
            handler.batch(
                    batchSize,
                    batchTime.orElseThrow(() -> new IllegalArgumentException("batchSize needs a batchTime")));
        }
        timeout.ifPresent(handler::timeout);
        if (retries == SCHEDULE_OF_THE_EVENT && (retryDelay.isPresent() || maxRetryDelay.isPresent())) {
            throw new IllegalArgumentException(
                    "retryDelay and maxRetryDelay need a number of retries; set retries too");
        }
        if (retries != SCHEDULE_OF_THE_EVENT || !noRetryFor.isEmpty()) {
            Retries schedule = schedule();
            for (var type : noRetryFor) {
                schedule = schedule.except(type);
            }
            handler.retries(schedule);
        }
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
