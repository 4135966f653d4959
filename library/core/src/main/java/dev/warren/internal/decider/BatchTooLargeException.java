package dev.warren.internal.decider;

/** The states of a batch would take too much memory, so its inputs are decided in smaller groups. */
public final class BatchTooLargeException extends RuntimeException {

    public BatchTooLargeException() {
        super("The states of the batch are too large to be loaded together", null, false, false);
    }
}
