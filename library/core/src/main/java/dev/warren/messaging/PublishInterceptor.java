package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Map;
import org.apiguardian.api.API;

/**
 * Adds headers to every event that the application or a handler publishes, for example the current tenant. It runs on
 * the publishing thread, inside the publisher's transaction. Implementations must be thread-safe.
 */
@FunctionalInterface
@API(status = STABLE)
public interface PublishInterceptor {

    /**
     * An exception is thrown to the caller of {@code publish}, and the event is not stored.
     *
     * @param headers modifiable; holds those of the caller and of earlier interceptors
     */
    void intercept(Object event, Map<String, String> headers);
}
