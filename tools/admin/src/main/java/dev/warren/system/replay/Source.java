package dev.warren.system.replay;

import dev.warren.local.errors.LocalException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** A source of events to replay. It can be read more than once. */
public interface Source {

    /**
     * Passes each present message to the consumer in order, one at a time, and returns after the last.
     *
     * @throws LocalException if the source cannot be read
     */
    void each(Consumer<StoredMessage> consumer) throws InterruptedException;

    /** Returns the time since which the source is complete; empty if it has dropped nothing. */
    default Optional<Instant> completeSince() throws InterruptedException {
        return Optional.empty();
    }
}
