package dev.warren.internal.saga;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An input of the {@link SagaEngine}. */
public sealed interface Command {

    SagaKey key();

    /** @param input an input of the saga's decider */
    record SagaCommand(SagaKey key, Object input) implements Command {}

    /**
     * The stored deadline of an instance has expired.
     *
     * @param deadline the one that was found; null for whichever has expired
     */
    record SagaDeadline(SagaKey key, @Nullable Instant deadline) implements Command {}

    /** An effect has no result, because the process is stopping. */
    record SagaCallSkipped(SagaKey key) implements Command {}
}
