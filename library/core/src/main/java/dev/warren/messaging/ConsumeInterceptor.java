package dev.warren.messaging;

/**
 * Runs around every handler, on the handler's thread, for example to set the current tenant from a header.
 *
 * <p>It wraps the handler's transaction, so it also sees duplicates that the inbox then skips. For a handler with
 * batching it runs inside the batch's transaction instead. Implementations must be thread-safe.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface ConsumeInterceptor {

    /**
     * Intercepts one message. It must call {@code next.proceed()} exactly once, or throw an exception. An exception
     * before that call has the same result as an exception from the handler. If the handler fails, the attempt counts
     * as failed even if the interceptor catches the exception.
     */
    void intercept(MessageMetadata message, Next next) throws Exception;

    /** The remaining interceptors and the handler. */
    @FunctionalInterface
    interface Next {
        /** Calls the next interceptor or the handler, and blocks until it returns. */
        void proceed() throws Exception;
    }
}
