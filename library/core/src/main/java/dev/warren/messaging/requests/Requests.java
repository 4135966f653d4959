package dev.warren.messaging.requests;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests to other services and receives their replies. All requests share one channel and one reply queue.
 * Thread-safe.
 *
 * <p>Requests are neither stored nor retried. If the broker connection is lost, the reply queue is deleted, so all
 * requests that wait for a reply fail immediately.
 *
 * @since 0.1.0
 */
public interface Requests {

    /** Sends a request as JSON; see {@link #ask(Request, Object, Duration, Format)}. */
    default <Q, A> CompletableFuture<A> ask(Request<Q, A> request, Q question, Duration deadline) {
        return ask(request, question, deadline, Format.JSON);
    }

    /**
     * Sends a request to the service that handles its type, as part of the current trace. Never blocks.
     *
     * <p>Cancelling the returned future stops the wait, and a later reply is dropped. Cancelling a future that is
     * derived from it has no such effect.
     *
     * @param question the body of the request
     * @param deadline how long to wait for the reply, at least 1 ms
     * @param format the format of the request and of the reply
     * @return the reply; completes on a virtual thread, or exceptionally with a {@link RequestException}
     */
    <Q, A> CompletableFuture<A> ask(Request<Q, A> request, Q question, Duration deadline, Format format);

    /** Returns whether the reply queue is ready. Until it is, requests fail immediately. */
    boolean isOpen();
}
