package dev.warren.messaging.encoding;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Another way to write what JSON holds, found by {@link java.util.ServiceLoader}. Thread-safe.
 *
 * <p>A schema is named by an event's type, or by a request's with {@code .question} or {@code .answer}. What cannot be done is an {@link
 * IllegalArgumentException} that quotes no value of the body.
 */
@API(status = STABLE)
public interface Encoding {

    /** {@code application/NAME} in lower case, where the name is what {@code messaging.encoding} is set to. */
    String mediaType();

    /** Returns if bodies of this schema can be read and written. */
    default void require(String schema) {}

    byte[] toJson(String schema, byte[] body);

    byte[] fromJson(String schema, byte[] json);
}
