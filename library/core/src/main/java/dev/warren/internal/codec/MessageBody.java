package dev.warren.internal.codec;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The JSON of an event, and how it was written. Headers state that for consumers.
 *
 * @param source the headers for a {@link MessageSource}
 */
@SuppressWarnings("ArrayRecordComponent") // it is only passed on, and never compared
public record MessageBody(byte[] json, Mapper mapper, Map<String, Object> source) {
    private static final String MARKER = "warren-json";

    public Map<String, Object> headers() {
        var headers = new HashMap<>(mapper.headers());
        headers.putAll(source);
        return headers;
    }

    /** The names are sent. */
    public enum Mapper {
        /** Warren's default mapper, or any mapper of a released version. */
        UNMARKED,
        APPLICATION,
        SERDE;

        public static Mapper of(BasicProperties properties) {
            Object marker = properties.getHeaders() == null
                    ? null
                    : properties.getHeaders().get(MARKER);
            if (marker == null) {
                return UNMARKED;
            }
            return SERDE.marker().equals(marker.toString()) ? SERDE : APPLICATION;
        }

        private String marker() {
            return name().toLowerCase(Locale.ROOT);
        }

        public Map<String, Object> headers() {
            return this == UNMARKED ? Map.of() : Map.of(MARKER, marker());
        }
    }
}
