package dev.warren.messaging;

import java.util.concurrent.CompletableFuture;

/**
 * Submits commands to a {@link Decider}. A command is an input that does not come from an event, for example one from
 * an HTTP request. It can share a transaction with other inputs that arrive at the same time. Thread-safe.
 *
 * @since 0.1.0
 */
public interface Commands<I, S> {

    /**
     * Submits a command without blocking. Concurrent commands can be handled in any order. A command is not stored
     * before it is handled, so a crash can lose it.
     *
     * <p>The future fails with {@link UnavailableException} if the service cannot accept commands now, with
     * {@link NonRetryableException} if the decider rejected the command, or with the exception that the decider threw.
     * If the connection broke during the commit, the command may have taken effect despite an
     * {@code UnavailableException}, so give a command an idempotency key if it must not take effect twice.
     *
     * @return completes after the commit, when the published events are in the outbox, with the aggregate's state after
     *     the command, or with null if the aggregate does not exist
     */
    CompletableFuture<S> submit(I command);
}
