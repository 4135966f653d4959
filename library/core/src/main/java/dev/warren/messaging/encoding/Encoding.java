package dev.warren.messaging.encoding;

/**
 * Converts message bodies between JSON and another encoding. Warren finds implementations with
 * {@link java.util.ServiceLoader}. They must be thread-safe.
 *
 * <p>The {@code schema} argument is an event type, or a request type followed by {@code .question} or {@code .answer}.
 * If a body cannot be converted, throw an {@link IllegalArgumentException} whose message contains no values from the
 * body, because they may be personal data.
 *
 * @since 0.1.0
 */
public interface Encoding {

    /**
     * Returns {@code application/NAME} in lower case. {@code NAME} is the value of {@code messaging.encoding} that
     * selects this encoding.
     */
    String mediaType();

    /**
     * Checks that bodies of this schema can be converted. The default accepts all schemas.
     *
     * @throws IllegalArgumentException if the schema is not supported
     */
    default void require(String schema) {}

    /** Converts a body from this encoding to JSON. */
    byte[] toJson(String schema, byte[] body);

    /** Converts a JSON body to this encoding. */
    byte[] fromJson(String schema, byte[] json);
}
