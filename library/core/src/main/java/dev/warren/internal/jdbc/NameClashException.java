package dev.warren.internal.jdbc;

/** Warren cannot create its tables, because of those that the database has. Waiting does not help. */
public final class NameClashException extends RuntimeException {
    public NameClashException(String clash) {
        super(
                "TABLE_NAME_IN_USE: Warren cannot create its tables, because %s. Set messaging.schema to give them a schema of their own"
                        .formatted(clash));
    }

    public NameClashException(String code, String problem) {
        super(code + ": " + problem);
    }
}
