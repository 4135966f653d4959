package dev.warren.payments.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.messaging.database.Row;
import java.sql.SQLException;

/** Reads and writes the columns that hold JSON. */
final class Json {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultPropertyInclusion(JsonInclude.Value.ALL_NON_NULL)
            .build();

    private Json() {}

    static String write(Object value) {
        return MAPPER.valueToTree(value).toString();
    }

    /** @param absent the result if the column is null */
    static <T> T read(Row row, String column, TypeReference<T> type, T absent) throws SQLException {
        String json = row.text(column);
        try {
            return json == null ? absent : MAPPER.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "The column %s of order %s cannot be parsed; it may have been modified outside the service"
                            .formatted(column, row.id("order_id")),
                    e);
        }
    }
}
