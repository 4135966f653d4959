package dev.warren;

import dev.warren.messaging.Commands;

/**
 * A running service whose logic is a {@link dev.warren.messaging.Decider}. Thread-safe.
 *
 * @param warren gives access to the service's dead letters, requests and health
 * @param commands submits inputs that do not come from events, for example from an HTTP request
 * @since 0.1.0
 */
public record Saga<I, S>(Warren warren, Commands<I, S> commands) implements AutoCloseable {

    /** Stops the service; see {@link Warren#close()}. */
    @Override
    public void close() throws InterruptedException {
        warren.close();
    }
}
