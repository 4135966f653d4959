package dev.warren.internal.saga;

/**
 * This release cannot read a stored instance. A message is retried, because during a rolling release a newer instance of
 * the service may be able to handle it.
 */
final class UnreadableStateException extends IllegalStateException {

    /** @param problem completes the sentence "The instance …"; it is the same for instances with the same problem */
    UnreadableStateException(String problem) {
        super(problem);
    }
}
