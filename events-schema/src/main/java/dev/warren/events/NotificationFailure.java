package dev.warren.events;

/**
 * Why a user could not be notified.
 *
 * @since 0.1.0
 */
public enum NotificationFailure {
    NO_ADDRESS,
    UNKNOWN_USER,
    ERASED_USER,
    REFUSED_BY_MAIL_SERVER,
    /** A value that a later release has added. It is read, and never published. */
    UNRECOGNIZED
}
