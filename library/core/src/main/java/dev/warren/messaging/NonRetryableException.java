package dev.warren.messaging;

/**
 * Signals a failure that a retry cannot fix. If a handler or decider throws it, its changes are discarded and the
 * message becomes a dead letter immediately, with the exception's message as the reason. A command that the decider
 * {@linkplain Decision#reject rejects} also fails with this exception.
 *
 * @since 0.1.0
 */
public class NonRetryableException extends RuntimeException {

    public NonRetryableException(String reason) {
        super(reason);
    }
}
