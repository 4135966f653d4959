package dev.warren.messaging.migrations;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** Somebody works with a table that a migration must change. Nothing was changed; passes once their transaction has ended. */
@API(status = INTERNAL)
public final class MigrationsDelayed extends RuntimeException {

    MigrationsDelayed(String message) {
        super(message);
    }
}
