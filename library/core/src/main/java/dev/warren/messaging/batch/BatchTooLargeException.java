package dev.warren.messaging.batch;

import org.jetbrains.annotations.ApiStatus;

/** The states of a batch would take too much memory, so each input is decided separately. */
@ApiStatus.Internal
public final class BatchTooLargeException extends RuntimeException {

    public BatchTooLargeException() {
        super("The states of the batch are too large to be loaded together", null, false, false);
    }
}
