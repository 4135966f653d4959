package dev.warren.saga;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.internal.support.Settings;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The checks and defaults that all definitions share. */
final class Rules {

    static final Duration DEFAULT_RETENTION = Duration.ofDays(30);

    /** Names are stored in the database, and a saga's name becomes part of a queue's name. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,59}");

    private Rules() {}

    static String requireName(String of, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    ("%s needs a name of 1 to 60 ASCII letters, digits, dots, hyphens or underscores that begins with a"
                                    + " letter or digit, but its name was \"%s\"")
                            .formatted(of, name));
        }
        return name;
    }

    static Duration requireRetention(String saga, Duration retention) {
        Settings.between("The retention of saga " + saga, retention, Duration.ofDays(1), Duration.ofDays(3650));
        return retention;
    }

    static void addMigration(
            String saga, Map<Integer, Consumer<ObjectNode>> migrations, int version, Consumer<ObjectNode> migration) {
        if (version < 2 || migrations.putIfAbsent(version, migration) != null) {
            throw new IllegalArgumentException(
                    "Each data migration of saga %s needs a different version from 2 upwards, but one has version %s"
                            .formatted(saga, version));
        }
    }
}
