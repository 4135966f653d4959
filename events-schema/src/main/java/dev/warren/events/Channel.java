package dev.warren.events;

import java.util.Locale;

/**
 * How a notification is delivered. {@link #toString()} returns the name that is used in JSON.
 *
 * @since 0.1.0
 */
public enum Channel {
    EMAIL,
    /** The notification is only recorded in the database and is not sent. */
    RECORD,
    /** A value that a later release has added. It is read, and never published. */
    UNRECOGNIZED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
