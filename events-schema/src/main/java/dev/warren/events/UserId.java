package dev.warren.events;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ID of a user. IDs sort by their string form, as PostgreSQL sorts {@code uuid} values.
 *
 * @since 0.1.0
 */
public record UserId(UUID value) implements Comparable<UserId> {

    public UserId {
        Checks.present("value", value);
    }

    /**
     * Parses an ID from its string form.
     *
     * @throws InvalidFieldException if the text is not a lowercase UUID of 36 characters
     */
    public static UserId parse(@Nullable String text) {
        return new UserId(Uuids.parse("UserId", text));
    }

    @Override
    public int compareTo(UserId other) {
        return Uuids.compare(value, other.value);
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
