package dev.warren.notifications.storage;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.events.OrderItem;
import dev.warren.messaging.database.Row;
import dev.warren.notifications.domain.Details;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A JSON column of {@code notifications}. Values have the same form as in events.
 *
 * @param empty the value that is stored as null
 */
record StoredJson<T>(String column, TypeReference<T> type, T empty) {

    static final StoredJson<List<OrderItem>> ITEMS =
            new StoredJson<>("items", new TypeReference<List<OrderItem>>() {}, List.of());
    static final StoredJson<Details> DETAILS =
            new StoredJson<>("details", new TypeReference<Details>() {}, Details.NONE);

    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            // During a rolling release, a later release may have stored more.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .serializationInclusion(Include.NON_NULL)
            .build();

    @Nullable
    String write(T value) {
        try {
            return empty.equals(value) ? null : JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Could not serialize the notification's " + column + " as JSON", e);
        }
    }

    T read(Row row) throws SQLException {
        String json = row.text(column);
        try {
            return json == null ? empty : JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "The column notifications.%s cannot be parsed; it may have been modified outside the service"
                            .formatted(column),
                    e);
        }
    }
}
