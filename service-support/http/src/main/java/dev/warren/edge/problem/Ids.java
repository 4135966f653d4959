package dev.warren.edge.problem;

import io.micronaut.http.HttpStatus;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Ids as they stand in paths and queries. */
public final class Ids {

    private static final String EXAMPLE = "019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071";

    private Ids() {}

    /**
     * Reads the canonical form: 36 characters, lower case.
     *
     * @param name of the parameter, for the problem
     * @throws ProblemException 400 {@code MALFORMED_ID} if the value has any other form
     */
    public static UUID parse(String name, String value) {
        if (isId(value)) {
            return UUID.fromString(value);
        }
        throw new ProblemException(
                        HttpStatus.BAD_REQUEST,
                        Codes.MALFORMED_ID,
                        name + " must be a lower-case UUID such as " + EXAMPLE + SafeValues.butWas(name, value))
                .at(name, value);
    }

    /** Whether it is an id in its canonical form. */
    public static boolean isId(@Nullable String value) {
        try {
            // UUID.fromString alone is lenient: it takes "1-1-1-1-1" and upper case.
            return value != null && UUID.fromString(value).toString().equals(value);
        } catch (IllegalArgumentException notAnId) {
            return false;
        }
    }
}
