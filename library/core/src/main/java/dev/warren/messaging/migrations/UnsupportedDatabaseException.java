package dev.warren.messaging.migrations;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** The data source leads to a database other than PostgreSQL. Waiting does not help, and nothing was changed there. */
@API(status = INTERNAL)
public final class UnsupportedDatabaseException extends RuntimeException {

    UnsupportedDatabaseException(String product) {
        super("NOT_POSTGRESQL: the database must be PostgreSQL but was %s: use a data source for PostgreSQL"
                .formatted(product));
    }
}
