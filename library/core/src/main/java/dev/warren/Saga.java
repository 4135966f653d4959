package dev.warren;

import dev.warren.messaging.Commands;

/**
 * A running service with a decider.
 *
 * @param commands the way in for inputs that are no events
 */
public record Saga<I, S>(Warren warren, Commands<I, S> commands) implements AutoCloseable {

    @Override
    public void close() throws InterruptedException {
        warren.close();
    }
}
