package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Why a user could not be notified.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public enum NotificationFailure {
    NO_ADDRESS,
    UNKNOWN_USER,
    ERASED_USER,
    REFUSED_BY_MAIL_SERVER,
    /** A value that a later release has added. It is read, and never published. */
    UNRECOGNIZED
}
