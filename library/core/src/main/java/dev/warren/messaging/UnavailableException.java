package dev.warren.messaging;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Signals that the service cannot accept a command now, for example because the database is unavailable or the outbox
 * is full. Retry after {@link #retryAfter()}; over HTTP, respond with status 503 and a {@code Retry-After} header.
 * Consumed messages do not fail with this exception: they wait until the service can handle them.
 *
 * @since 0.1.0
 */
public final class UnavailableException extends RuntimeException {

    private final Duration retryAfter;

    public UnavailableException(String message, Duration retryAfter, @Nullable Throwable cause) {
        super(message, cause);
        this.retryAfter = retryAfter;
    }

    /** Returns how long the client should wait before it retries. */
    public Duration retryAfter() {
        return retryAfter;
    }
}
