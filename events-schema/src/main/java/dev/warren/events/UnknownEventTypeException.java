package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A message of a type, or of a version of a type, that this release does not know. Permanent: trying again cannot help,
 * so the message is dead-lettered; a release that knows the type can redrive it.
 */
@API(status = STABLE)
public final class UnknownEventTypeException extends RuntimeException {

    private final @Nullable String type;

    UnknownEventTypeException(@Nullable String type, String known) {
        super("UNKNOWN_EVENT_TYPE: " + Checks.shown(type) + " is not in the catalogue; " + known
                + ": deploy a release that knows it and redrive, or discard it");
        this.type = type;
    }

    /** The type as it was given; may be null. */
    public @Nullable String type() {
        return type;
    }
}
