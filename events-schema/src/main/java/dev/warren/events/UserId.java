package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Identifies a user. Ordered as its text, which is also PostgreSQL's order of {@code uuid}. */
@API(status = STABLE)
public record UserId(UUID value) implements Comparable<UserId> {

    public UserId {
        Checks.present("value", value);
    }

    /** @throws InvalidFieldException if the text is no UUID in its canonical form: 36 characters, lower case */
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
