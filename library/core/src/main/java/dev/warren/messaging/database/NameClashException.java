package dev.warren.messaging.database;

import org.jetbrains.annotations.ApiStatus;

/** The application has a table with the name of one of Warren's. Waiting does not help. */
@ApiStatus.Internal
public final class NameClashException extends RuntimeException {
    public NameClashException(String clash) {
        super(
                "TABLE_NAME_IN_USE: Warren cannot create its tables, because %s. Set messaging.schema to give them a schema of their own"
                        .formatted(clash));
    }
}
