package dev.warren.events;

/**
 * Thrown when the data of an event is not valid JSON or fails validation. Retrying cannot help, so the consumer
 * dead-letters the message. An operator then corrects and redrives it, or discards it. The exception contains no names
 * or email addresses, and has no cause, because a cause could reveal them.
 *
 * @since 0.1.0
 */
public final class InvalidEventException extends RuntimeException {

    private final String type;
    private final String path;
    private final String reason;

    InvalidEventException(String type, String path, String reason) {
        super("INVALID_EVENT: %s %s %s. Correct the message and redrive it, or discard it"
                .formatted(type, path, reason));
        this.type = type;
        this.path = path;
        this.reason = reason;
    }

    /** Returns the wire name of the event type. */
    public String type() {
        return type;
    }

    /** Returns the JSON path of the invalid value, such as {@code $.items[0].quantity}, or {@code $} for the root. */
    public String path() {
        return path;
    }

    /** Returns the rule and the actual value, as a phrase that follows the path in a sentence. */
    public String reason() {
        return reason;
    }
}
