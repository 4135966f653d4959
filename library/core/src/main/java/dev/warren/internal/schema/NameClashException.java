package dev.warren.internal.schema;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** The application has a table with the name of one of Warren's. Waiting does not help. */
@API(status = INTERNAL)
public final class NameClashException extends RuntimeException {
    public NameClashException(String clash) {
        super(
                "TABLE_NAME_IN_USE: Warren cannot create its tables, because %s. Set messaging.schema to give them a schema of their own"
                        .formatted(clash));
    }
}
