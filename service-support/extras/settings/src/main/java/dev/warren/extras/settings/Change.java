package dev.warren.extras.settings;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One line of the file.
 *
 * @param service the only one that it is for; null for all
 * @param value null takes the earlier changes back
 */
public record Change(
        Instant at,
        String by,
        @Nullable String service,
        String setting,
        @Nullable String value,
        @Nullable String why) {

    public Change {
        if (at == null || by == null || by.isBlank() || setting == null) {
            throw new IllegalArgumentException(
                    "the fields at, by and setting are required but were %s, %s and %s".formatted(at, by, setting));
        }
    }

    @Override
    public String toString() {
        return "%s %s for %s, by %s at %s%s"
                .formatted(
                        setting,
                        value == null ? "unset" : "= " + value,
                        service == null ? "all" : service,
                        by,
                        at,
                        why == null ? "" : ": " + why);
    }
}
