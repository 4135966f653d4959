package dev.warren.internal.decider;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** The states of a batch would take too much memory, so each input is decided separately. */
@API(status = INTERNAL)
public final class BatchTooLargeException extends RuntimeException {

    public BatchTooLargeException() {
        super("The states of the batch are too large to be loaded together", null, false, false);
    }
}
