package dev.warren.messaging.broker;

/**
 * Something was to be said that no broker would take. Nothing of it is stored: a command is refused with this, and a delivery that led to it
 * goes to the dead letters at once.
 */
public final class MessageTooLargeException extends RuntimeException {

    public MessageTooLargeException(String message) {
        super(message);
    }
}
