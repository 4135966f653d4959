package dev.warren.listeners;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.handlers.ListenerAttributes;
import dev.warren.messaging.limit.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The attributes of an adapter's {@code @WarrenListener}.
 *
 * @deprecated The starters no longer use it.
 */
@Deprecated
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
        List<Class<? extends Throwable>> noRetryFor) {

    ListenerAttributes attributes() {
        return new ListenerAttributes(
                name,
                concurrency,
                transactional,
                batchSize,
                batchTime,
                timeout,
                retries,
                retryDelay,
                maxRetryDelay,
                noRetryFor,
                Limits.NONE,
                ListenerAttributes.Queues.NONE);
    }
}
