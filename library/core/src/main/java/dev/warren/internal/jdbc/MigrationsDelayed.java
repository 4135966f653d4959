package dev.warren.internal.jdbc;

/** Somebody works with a table that a migration must change. Nothing was changed; passes once their transaction has ended. */
public final class MigrationsDelayed extends RuntimeException {

    MigrationsDelayed(String message) {
        super(message);
    }
}
