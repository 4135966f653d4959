package dev.warren.messaging.broker;

/**
 * Thrown when a message to be published exceeds a size limit: 16 MiB for the body or 124 KiB for the headers. The
 * message is not written to the outbox. A command that produced it fails with this exception. A consumed event for
 * which a decider produced it is parked as a dead letter without retries.
 *
 * <p>Retrying does not help. Store large data elsewhere and publish a reference to it.
 *
 * @since 0.1.0
 */
public final class MessageTooLargeException extends RuntimeException {

    public MessageTooLargeException(String message) {
        super(message);
    }
}
