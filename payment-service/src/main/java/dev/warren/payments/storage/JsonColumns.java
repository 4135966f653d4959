package dev.warren.payments.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.messaging.database.Row;
import dev.warren.payments.domain.RefundRequest;
import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The columns that hold a map or a list as JSON, and null if that is empty. They are not a part of {@code details},
 * because an earlier release would drop them.
 */
final class JsonColumns {

    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private JsonColumns() {}

    static @Nullable String write(Object entries) {
        JsonNode json = JSON.valueToTree(entries);
        return json.isEmpty() ? null : json.toString();
    }

    static Map<String, RefundRequest> requests(Row row) throws SQLException {
        return read(row, "refund_requests", new TypeReference<>() {}, Map.of());
    }

    static Map<String, String> authors(Row row) throws SQLException {
        return read(row, "refund_authors", new TypeReference<>() {}, Map.of());
    }

    static <T> T read(Row row, String column, TypeReference<T> type, T empty) throws SQLException {
        String json = row.text(column);
        try {
            return json == null ? empty : JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "The column payments.%s cannot be parsed; it may have been modified outside the service"
                            .formatted(column),
                    e);
        }
    }
}
