package dev.warren.events;

import java.util.Locale;

/**
 * The kind of message that a notification contains. {@link #toString()} returns the name that is used in JSON.
 *
 * @since 0.1.0
 */
public enum Template {
    ORDER_CONFIRMED,
    ORDER_CANCELLED,
    /** A value that a later release has added. It is read, and never published. */
    UNRECOGNIZED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
