package dev.warren.messaging.broker;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Something was to be said that no broker would take. Nothing of it is stored: a command is refused with this, and a delivery that led to it
 * goes to the dead letters at once.
 */
@API(status = STABLE)
public final class MessageTooLargeException extends RuntimeException {

    public MessageTooLargeException(String message) {
        super(message);
    }
}
