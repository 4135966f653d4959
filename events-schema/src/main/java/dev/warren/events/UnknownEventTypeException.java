package dev.warren.events;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when this release does not know an event type or its version. Retrying cannot help, so the consumer
 * dead-letters the message. Redrive it after deploying a release that supports the type, or discard it.
 *
 * @since 0.1.0
 */
public final class UnknownEventTypeException extends RuntimeException {

    private final @Nullable String type;

    UnknownEventTypeException(@Nullable String type, String known) {
        super("UNKNOWN_EVENT_TYPE: " + Checks.shown(type) + " is not a known event type; " + known
                + ". Deploy a release that supports it and redrive the message, or discard it");
        this.type = type;
    }

    /** Returns the unknown type name, or null if none was given. */
    public @Nullable String type() {
        return type;
    }
}
