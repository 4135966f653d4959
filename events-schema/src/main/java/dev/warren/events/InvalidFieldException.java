package dev.warren.events;

/**
 * Thrown when an event or one of its parts is created with an invalid value. The message states the field, the rule
 * and, unless it is personal data, the actual value. Correct the value before you try again.
 *
 * <p>{@link Catalogue#read} reports the same error as an {@link InvalidEventException}. The HTTP API reports it as a
 * client error.
 *
 * @since 0.1.0
 */
public final class InvalidFieldException extends IllegalArgumentException {

    private final String field;
    private final String reason;

    public InvalidFieldException(String field, String reason) {
        super(field + " " + reason);
        this.field = field;
        this.reason = reason;
    }

    /** Returns the name of the field within its record, such as {@code quantity} or {@code items[3]}. */
    public String field() {
        return field;
    }

    /** Returns the rule and the actual value, as a phrase that follows the field name in a sentence. */
    public String reason() {
        return reason;
    }
}
