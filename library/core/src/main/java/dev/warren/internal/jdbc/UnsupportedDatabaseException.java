package dev.warren.internal.jdbc;

/** The data source leads to a database other than PostgreSQL. Waiting does not help, and nothing was changed there. */
public final class UnsupportedDatabaseException extends RuntimeException {

    UnsupportedDatabaseException(String product) {
        super("NOT_POSTGRESQL: the database must be PostgreSQL but was %s: use a data source for PostgreSQL"
                .formatted(product));
    }
}
