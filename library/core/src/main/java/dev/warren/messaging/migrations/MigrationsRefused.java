package dev.warren.messaging.migrations;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** The database's roles do not allow what the service needs, or allow more than they should. Passes once somebody has changed them. */
@API(status = INTERNAL)
public final class MigrationsRefused extends RuntimeException {

    MigrationsRefused(String message) {
        super(message);
    }
}
