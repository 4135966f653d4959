package dev.warren;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.messaging.Commands;
import org.apiguardian.api.API;

/**
 * A running service with a decider.
 *
 * @param commands the way in for inputs that are no events
 */
@API(status = STABLE)
public record Saga<I, S>(Warren warren, Commands<I, S> commands) implements AutoCloseable {

    @Override
    public void close() throws InterruptedException {
        warren.close();
    }
}
