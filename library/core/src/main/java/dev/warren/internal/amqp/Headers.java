package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The headers of a message, which its sender may have left out, and each of which may be of any type. */
public final class Headers {

    private Headers() {}

    public static Map<String, Object> of(BasicProperties properties) {
        return properties.getHeaders() == null ? Map.of() : properties.getHeaders();
    }

    /** The same properties with one more header, or with another value of it. */
    public static BasicProperties with(BasicProperties properties, String name, Object value) {
        var headers = new HashMap<>(of(properties));
        headers.put(name, value);
        return properties.builder().headers(headers).build();
    }

    /** What a header says; null if there is no such header. */
    public static @Nullable String text(BasicProperties properties, String name) {
        return text(of(properties).get(name));
    }

    /**
     * What a value says: text comes as a type of the client's own, and what other languages take for bytes (Python's {@code bytes}, Node's
     * {@code Buffer}) as an array.
     */
    public static @Nullable String text(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
            case Date time -> time.toInstant().toString();
            default -> value.toString();
        };
    }
}
