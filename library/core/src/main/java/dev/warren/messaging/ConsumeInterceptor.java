package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Runs around every handler, on the handler's thread, for example to set the current tenant from a header.
 *
 * <p>It wraps the handler's transaction, so it also sees duplicates that the inbox then skips. For a handler with
 * batching it runs inside the batch's transaction instead. Implementations must be thread-safe.
 */
@FunctionalInterface
@API(status = STABLE)
public interface ConsumeInterceptor {

    /**
     * Calls {@code next.proceed()} exactly once, or throws. An exception before that call fails the message as the
     * handler's own exception would. Catching the handler's exception does not undo its failure.
     */
    void intercept(MessageMetadata message, Next next) throws Exception;

    /** The remaining interceptors and the handler. */
    @FunctionalInterface
    interface Next {
        void proceed() throws Exception;
    }
}
