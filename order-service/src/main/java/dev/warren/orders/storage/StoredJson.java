package dev.warren.orders.storage;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;

/** Reads and writes the JSON columns of {@code orders}. Values have the same form as in events. */
final class StoredJson {

    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            // A later release may store more; while it is rolled out, this one reads its orders too.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .serializationInclusion(Include.NON_NULL)
            .build();

    private StoredJson() {}

    static String write(String column, Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("Could not serialize the order's " + column + " as JSON", impossible);
        }
    }

    static <T> T read(String column, String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException changed) {
            throw new IllegalStateException(
                    "The column orders." + column + " contains a value that order-service cannot parse; it may"
                            + " have been modified outside the service",
                    changed);
        }
    }
}
